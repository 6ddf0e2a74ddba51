import EngineAPI

/// A Lua function registered for FCALL.
struct ScriptFunction {
  var name = ""
  var description: [UInt8]?
  var flags: ScriptFlags = []
  /// The function's reference in the Lua VM that loaded its library.
  var reference: Int32 = 0

  /// Function names are case-insensitive.
  func isNamed(_ other: String) -> Bool { name.lowercased() == other.lowercased() }
}

/// A function library. Its source is stored in the log and in snapshots. It runs only when one of
/// its functions is first needed, so opening a database runs no Lua.
final class FunctionLibrary {
  static let badName =
    "Library names can only contain letters, numbers, or underscores(_) "
    + "and must be at least one character long"

  let name: String
  let text: [UInt8]
  /// The offset of the Lua code: the end of the shebang line.
  let start: Int
  /// The registered functions, valid for the Lua VM identified by `generation`.
  var functions: [ScriptFunction] = []
  var generation = 0
  weak var runtime: ScriptRuntime?

  /// Parses the shebang line: `#!lua name=mylib`.
  init(_ text: [UInt8]) throws(EngineError) {
    guard text.starts(with: "#!".utf8) else {
      throw .reply("ERR Missing library metadata", .syntax)
    }
    guard let end = text.firstIndex(of: 0x0A) else {
      throw .reply("ERR Invalid library metadata", .syntax)
    }
    let words = String(decoding: text[2..<end], as: UTF8.self).split(separator: " ")
    guard let engine = words.first, engine.lowercased() == "lua" else {
      throw .reply("ERR Engine '\(words.first ?? "")' not found", .reference)
    }
    var name: String?
    for word in words.dropFirst() {
      guard word.lowercased().hasPrefix("name=") else {
        throw .reply("ERR Invalid metadata value given: \(word)", .syntax)
      }
      guard name == nil else {
        throw .reply("ERR Invalid metadata value, name argument was given multiple times", .syntax)
      }
      name = Self.unquoted(String(word.dropFirst("name=".count)))
    }
    guard let name else { throw .reply("ERR Library name was not given", .syntax) }
    guard Self.isValidName(name) else { throw .reply("ERR " + Self.badName, .syntax) }
    self.name = name
    self.text = text
    start = end
  }

  deinit { runtime?.forget(self) }

  private static func unquoted(_ name: String) -> String {
    for quote in ["'", "\""] where name.count > 1 && name.hasPrefix(quote) && name.hasSuffix(quote)
    {
      return String(name.dropFirst().dropLast())
    }
    return name
  }

  static func isValidName(_ name: String) -> Bool {
    !name.isEmpty && name.utf8.allSatisfy { ASCII.isWord($0) && $0 < 0x80 }
  }
}
