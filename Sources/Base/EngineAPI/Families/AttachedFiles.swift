/// A statement with the files that it reads behind it: so the journal has all that a replay needs.
///
/// | part | size |
/// | --- | --- |
/// | statement, a zero | any |
/// | for each file: its name, a zero, its size as digits, a zero | any |
/// | its content | as said |
public enum AttachedFiles {
  /// As the statement names it, with what is in it.
  public typealias File = (name: String, content: [UInt8])

  /// The statement alone if there are no files.
  public static func joined(_ statement: [UInt8], _ files: [File]) -> [UInt8] {
    var result = statement
    for (index, file) in files.enumerated() {
      if index == 0 { result.append(0) }
      result += Array(file.name.utf8) + [0] + Array(String(file.content.count).utf8) + [0]
      result += file.content
    }
    return result
  }

  /// What ``joined(_:_:)`` was given; what is not of its form is a statement.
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
