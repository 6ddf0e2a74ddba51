/// Compressed files: `.gz` and `.zst`.
extension Codec {
  private static var fileFormats: [(codec: Codec, suffix: String, magic: [UInt8])] {
    [(.gzip, ".gz", [0x1F, 0x8B, 8]), (.zstd, ".zst", [0x28, 0xB5, 0x2F, 0xFD])]
  }

  /// The codec implied by a file name's extension; nil if there is none.
  public init?(fileName: String) {
    let name = fileName.lowercased()
    guard let format = Self.fileFormats.first(where: { name.hasSuffix($0.suffix) }) else {
      return nil
    }
    self = format.codec
  }

  /// Detects a file's codec from its magic bytes; nil if there is none.
  public init?(fileHead head: ArraySlice<UInt8>, name: String) {
    // BSON starts with a size, which can equal a magic number.
    guard !name.lowercased().hasSuffix(".bson") else { return nil }
    let format = Self.fileFormats.first { head.starts(with: $0.magic) }
    // Parallel compressors start a Zstandard file with a skippable frame.
    let isSkippable =
      head.dropFirst().starts(with: [0x2A, 0x4D, 0x18]) && head[head.startIndex] >> 4 == 5
    guard let codec = isSkippable ? .zstd : format?.codec else { return nil }
    self = codec
  }

  /// The name of a file's contents: `sales.csv` for `sales.csv.gz`, and also for `sales.csv`.
  public static func uncompressedName(_ fileName: String) -> String {
    guard Codec(fileName: fileName) != nil, let dot = fileName.lastIndex(of: ".") else {
      return fileName
    }
    return String(fileName[..<dot])
  }
}
