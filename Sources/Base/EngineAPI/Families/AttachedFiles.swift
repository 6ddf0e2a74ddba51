/// Encodes a statement together with the files that it reads, so that the journal has everything
/// needed for replay.
///
/// | part | size |
/// | --- | --- |
/// | statement, NUL | variable |
/// | for each file: name, NUL, size in decimal digits, NUL | variable |
/// | the file's content | the stated size |
public enum AttachedFiles {
  /// A file's name, as written in the statement, and its content.
  public typealias File = (name: String, content: [UInt8])

  /// Appends the files to the statement. With no files, returns the statement unchanged.
  public static func joined(_ statement: [UInt8], _ files: [File]) -> [UInt8] {
    var result = statement
    for (index, file) in files.enumerated() {
      if index == 0 { result.append(0) }
      result += Array(file.name.utf8) + [0] + Array(String(file.content.count).utf8) + [0]
      result += file.content
    }
    return result
  }

  /// The inverse of ``joined(_:_:)``. Input that is not in this format is treated as a plain
  /// statement.
  public static func split(_ bytes: [UInt8]) -> (statement: [UInt8], files: [File]) {
    guard let end = bytes.withUnsafeBytes({ ByteSearch.firstIndex(of: 0, in: $0) }) else {
      return (bytes, [])
    }
    var files: [File] = []
    var offset = end + 1
    while offset < bytes.count {
      guard let nameEnd = bytes[offset...].firstIndex(of: 0),
        let sizeEnd = bytes[(nameEnd + 1)...].firstIndex(of: 0),
        let size = Int(String(decoding: bytes[nameEnd + 1..<sizeEnd], as: UTF8.self)), size >= 0,
        size <= bytes.count - sizeEnd - 1
      else { return (bytes, []) }
      let name = String(decoding: bytes[offset..<nameEnd], as: UTF8.self)
      offset = sizeEnd + 1 + size
      files.append((name, Array(bytes[sizeEnd + 1..<offset])))
    }
    return (Array(bytes[..<end]), files)
  }
}
