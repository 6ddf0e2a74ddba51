import Compression
import EngineAPI

/// Data files, which may be compressed with gzip or Zstandard.
extension FileStore {
  /// Reads a whole file, and decompresses it if its first bytes say that it is compressed.
  public func contents(of path: String, after prefix: [UInt8] = [], _ budget: StatementBudget)
    throws(EngineError) -> [UInt8]
  {
    let bytes = try open(path).readAll(behind: prefix)
    guard let codec = Codec(fileHead: bytes[prefix.count...], name: path) else { return bytes }
    let compressed = MemoryInput(Array(bytes[prefix.count...]))
    let input = DecompressingInput(compressed, codec, budget: budget) {
      EngineError("import", .syntax, "\(path), its \(codec.rawValue) data \($0)")
    }
    return try input.decompressAll(after: prefix)
  }

  /// Like ``replace(_:)``, but compresses the file if its name ends in `.gz` or `.zst`.
  func replaceCompressing(_ path: String) throws(EngineError) -> any TextOutput {
    let output = try replace(path)
    return Codec(fileName: path).map { CompressingOutput(output, $0) } ?? output
  }
}
