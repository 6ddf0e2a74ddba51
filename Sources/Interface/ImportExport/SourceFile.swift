import Compression
import DataFormats
import EngineAPI

/// The contents of a file that `\import`, `\copy` or a statement reads.
///
///     file ─► gzip or Zstandard ─► ZIP with one file ─► contents ─► encoding ─► UTF-8
///
/// Each layer is optional and is recognized by its first bytes. The contents can be read any number
/// of times. They are streamed, except that a ZIP file is held in memory.
public final class SourceFile {
  /// Opens the file at its beginning; called several times.
  public typealias Opening = () throws(EngineError) -> any InputSource

  private static let zipMagic = Array("PK\u{3}\u{4}".utf8)
  private static let unsupportedCodecs: [(magic: [UInt8], name: String, tool: String)] =
    [([0xFD] + "7zXZ".utf8, "xz", "unxz"), ([4, 0x22, 0x4D, 0x18], "LZ4", "unlz4")]
    + (1...9).map { (Array("BZh\($0)1AY&SY".utf8), "bzip2", "bunzip2") }

  let name: String
  let budget: StatementBudget
  private(set) var open: Opening
  /// `sales.csv` for `sales.csv.gz`, or the name of the file in a ZIP archive.
  private(set) var contentName: String
  /// The first bytes of the contents.
  private(set) var head: [UInt8] = []
  /// The archive, if the contents are a ZIP file with several entries, such as a workbook.
  private(set) var archive: ZipArchive?
  private var isPacked = false
  /// Set if the file is a database whose latest changes are in files beside it.
  public var livePath: String?

  /// - Throws: `import` if the file is compressed in a way that is not supported.
  public init(_ name: String, budget: StatementBudget, open: @escaping Opening) throws(EngineError)
  {
    (self.name, self.budget, self.open, contentName) = (name, budget, open, name)
    do throws(EngineError) { try unpack() } catch { throw error.inFile(name) }
  }

  /// Whether a file that starts with these bytes is compressed or is an archive.
  public static func isCompressed(_ head: ArraySlice<UInt8>, name: String) -> Bool {
    Codec(fileHead: head, name: name) != nil || head.starts(with: zipMagic)
      || unsupportedCodecs.contains { head.starts(with: $0.magic) }
  }

  private func unpack() throws(EngineError) {
    try use(open, named: name)
    if let codec = Codec(fileHead: head[...], name: name) {
      let decompressed: Opening = { [open, budget] () throws(EngineError) in
        DecompressingInput(try open(), codec, budget: budget) {
          .file("its \(codec.rawValue) data \($0)")
        }
      }
      try use(decompressed, named: Codec.uncompressedName(name))
      isPacked = true
    }
    try readArchive()
    if let archive, let entry = archive.onlyFile {
      try use({ () throws(EngineError) in try archive.open(entry) }, named: entry.name)
      isPacked = true
      try readArchive()
    }
    if let codec = Self.unsupportedCodecs.first(where: { head.starts(with: $0.magic) }) {
      throw .file(
        "it is compressed with \(codec.name)", hint: "Decompress it with \(codec.tool) first.")
    }
    if let codec = Codec(fileHead: head[...], name: contentName) {
      let tool = codec == .gzip ? "gunzip" : "unzstd"
      throw .file("it is compressed more than once", hint: "Decompress it with \(tool) first.")
    }
  }

  private func use(_ opening: @escaping Opening, named name: String) throws(EngineError) {
    (open, contentName, archive) = (opening, name, nil)
    head = try Self.head(of: try opening()).bytes
  }

  private func readArchive() throws(EngineError) {
    if head.starts(with: Self.zipMagic) { archive = try ZipArchive(try readAll(), budget) }
  }

  /// The first bytes of a source, and whether more may follow.
  static func head(of source: any InputSource, sizeBytes: Int = DialectGuess.sampleSizeBytes)
    throws(EngineError) -> (bytes: [UInt8], isCut: Bool)
  {
    var bytes: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 64 << 10)
    while bytes.count < sizeBytes {
      let count = piece.withUnsafeMutableBytes { source.read(into: $0) }
      if count == 0 {
        if let failure = source.failure { throw failure }
        return (bytes, false)
      }
      bytes += piece[..<count]
    }
    return (bytes, true)
  }

  private func readAll(after prefix: [UInt8] = []) throws(EngineError) -> [UInt8] {
    let source = try open()
    try budget.checkLimits(taking: source.sizeBytes ?? 0)
    if let compressed = source as? DecompressingInput {
      return try compressed.decompressAll(after: prefix)
    }
    return try source.readAll(after: prefix)
  }

  /// The lowercase extension of the contents' name.
  public var fileExtension: String { contentName.split(separator: ".").last?.lowercased() ?? "" }

  public var isNamedJSON: Bool { ["json", "jsonl", "ndjson"].contains(fileExtension) }

  /// The unpacked bytes, in their own encoding.
  public func contents(after prefix: [UInt8] = []) throws(EngineError) -> [UInt8] {
    do throws(EngineError) {
      guard archive == nil else {
        throw .file(
          "it is a workbook or a ZIP archive with several files",
          hint: "Load a workbook with \\import. Unzip other archives first.")
      }
      return try readAll(after: prefix)
    } catch { throw error.inFile(name) }
  }

  /// The contents as UTF-8 without a byte order mark.
  /// - Parameter encoding: nil for the one that the file declares, or else UTF-8.
  public func text(as encoding: TextEncoding? = nil) throws(EngineError) -> [UInt8] {
    let bytes = try contents()
    do throws(EngineError) {
      try budget.checkLimits(taking: 2 * bytes.count)
      try ForeignFormat.reject(self)
      let declared =
        encoding ?? mark ?? XMLReader.declaredEncoding(in: head).flatMap(TextEncoding.init(named:))
      return try DecodedInput(MemoryInput(bytes), as: declared ?? .utf8).readAll()
    } catch { throw error.inFile(name) }
  }

  /// The contents for one reading. Packed ones are unpacked in full first, so that no statement of
  /// a corrupt or truncated script runs.
  public func script() throws(EngineError) -> any InputSource {
    isPacked ? MemoryInput(try contents()) : try open()
  }

  /// The encoding that a byte order mark declares.
  public var mark: TextEncoding? { TextEncoding.byteOrderMark(in: head[...])?.encoding }

  /// The start of the contents as text, for recognizing a format.
  var headText: String {
    let input = DecodedInput(MemoryInput(Array(head.prefix(32 << 10))))
    var bytes = [UInt8](repeating: 0, count: 64 << 10)
    let count = bytes.withUnsafeMutableBytes { input.read(into: $0) }
    return String(decoding: bytes[..<count], as: UTF8.self)
  }

  /// Reads the contents as UTF-8, to find the line that is not.
  func requireUTF8(sizeBytesMax: Int = .max) throws(EngineError) {
    let input = DecodedInput(try open(), as: .utf8)
    var piece = [UInt8](repeating: 0, count: 64 << 10)
    var sizeBytes = 0
    while sizeBytes < sizeBytesMax,
      case let count = piece.withUnsafeMutableBytes({ input.read(into: $0) }), count > 0
    {
      sizeBytes += count
      try budget.checkLimits()
    }
    if let failure = input.failure { throw failure }
  }
}
