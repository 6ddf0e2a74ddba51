import Compression
import DataFormats
import EngineAPI
import ImportExport

/// Data files, which may be compressed with gzip or Zstandard.
extension FileStore {
  /// Reads a whole file, and decompresses it if it starts with a compression format's magic bytes.
  public func contents(of path: String, after prefix: [UInt8] = [], _ budget: StatementBudget)
    throws(EngineError) -> [UInt8]
  {
    let input = try open(path)
    try budget.checkLimits(taking: input.sizeBytes ?? 0)
    let bytes = try input.readAll(after: prefix)
    guard SourceFile.isCompressed(bytes[prefix.count...], name: path) else { return bytes }
    let packed = Array(bytes[prefix.count...])
    let file = try SourceFile(path, budget: budget) { () throws(EngineError) in MemoryInput(packed)
    }
    return try file.contents(after: prefix)
  }

  /// Reads a text file, which is in UTF-8 unless it has a byte order mark.
  package func text(of path: String) throws(EngineError) -> String {
    try String(fileContents: try open(path).readAll(), path: path)
  }

  /// A file that can be read more than once. Input from a pipe is buffered for that.
  func source(_ path: String, _ budget: StatementBudget) throws(EngineError) -> SourceFile {
    var buffered: [UInt8]?
    let file = try SourceFile(path, budget: budget) { () throws(EngineError) in
      if let buffered { return MemoryInput(buffered) }
      let input = try self.open(path)
      guard input.sizeBytes == nil || path == "-" else { return input }
      let bytes = try input.readAll()
      buffered = bytes
      return MemoryInput(bytes)
    }
    if isUnrestricted, let real = realPath(path),
      ["-wal", "-journal"].contains(where: { hasContent(real + $0) })
    {
      file.livePath = real
    }
    return file
  }

  /// Like ``replace(_:)``, but compresses the file if its name ends in `.gz` or `.zst`.
  func replaceCompressing(_ path: String) throws(EngineError) -> any TextOutput {
    let output = try replace(path)
    return Codec(fileName: path).map { CompressingOutput(output, $0) } ?? output
  }
}

extension String {
  /// The text of a file, which is in UTF-8 unless it has a byte order mark.
  /// - Throws: `encoding`, which shows the line.
  package init(fileContents bytes: [UInt8], path: String) throws(EngineError) {
    do throws(EngineError) {
      self.init(decoding: try DecodedInput.text(of: bytes), as: UTF8.self)
    } catch var error {
      error.message = "\(path): \(error.message)"
      throw error
    }
  }
}
