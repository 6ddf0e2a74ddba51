import EngineAPI
import Workbench

/// How `\view requests` reads Redis commands.
/// - Parameter isCommand: whether the engine knows a name.
package func respMonitoring(isCommand: @escaping @Sendable ([UInt8]) -> Bool) -> MonitorSupport {
  var support = MonitorSupport(queryPrefixes: ["get ", "hget ", "hgetall "])
  support.waitReasons = [
    ("pop", "data"), ("move ", "data"), ("xread", "data"), ("wait", "replicas"),
  ]
  support.shape = { CommandText.shape(of: $0) }
  support.readable = { text, _ in CommandText.readable(text, isCommand) }
  return support
}

/// Reads a command that is a RESP array or an inline command, and may be truncated.
private enum CommandText {
  private static let keySizeBytesMax = 64

  /// Commands are repeats if they have the same name, and the same subcommand or key prefix:
  /// `GET cart:1` and `GET cart:2`, but not `GET user:1`.
  static func shape(of text: UnsafeBufferPointer<UInt8>) -> RequestShape {
    let isArray = text.first == UInt8(ascii: "*")
    var index = 0
    func skip(lineCount: Int) {
      var count = isArray ? lineCount : 0
      while index < text.count, count > 0 || !isArray && text[index] <= 0x20 {
        if text[index] == 0x0A { count -= 1 }
        index += 1
      }
    }
    skip(lineCount: 2)
    var name: UInt64 = 0
    while index < text.count, text[index] > 0x20 {
      name = name &* 257 &+ UInt64(text[index] | 0x20)
      index += 1
    }
    skip(lineCount: 2)
    var prefix: UInt64 = 0
    let end = min(text.count, index + keySizeBytesMax)
    while index < end, text[index] > 0x20, text[index] != UInt8(ascii: ":") {
      if text[index] &- 0x30 >= 10 { prefix = prefix &* 257 &+ UInt64(text[index]) }
      index += 1
    }
    let hasPrefix = index < end && text[index] == UInt8(ascii: ":") || containers.contains(name)
    var shape = RequestShape(hash: StableHash.hash(name, seed: hasPrefix ? prefix : 0))
    shape.prefixSizeBytes = min(text.count, index + 1)
    if background.contains(name) { shape.kind = .background }
    return shape
  }

  private static let background = hashes("ping hello client cluster command sentinel readonly")
  /// The commands whose first argument is a subcommand or names a script.
  private static let containers = hashes(
    "acl client cluster config evalsha fcall function memory object script sentinel xgroup xinfo")

  private static func hashes(_ names: String) -> [UInt64] {
    names.utf8.split(separator: 0x20).map { $0.reduce(0) { $0 &* 257 &+ UInt64($1) } }
  }

  static func readable(_ text: [UInt8], _ isCommand: ([UInt8]) -> Bool) -> (
    text: [UInt8], hasSecret: Bool
  ) {
    let isArray = text.first == UInt8(ascii: "*")
    let words =
      isArray
      ? RESPRequest.words(of: text.span) : text.split(whereSeparator: ASCII.isSpace).map(Array.init)
    let names = words.prefix(2).map {
      String(decoding: $0.filter(ASCII.isWord), as: UTF8.self).lowercased()
    }
    let shownCount =
      switch (names.first, names.last) {
      // An unknown command may be a mistyped AUTH.
      case _ where words.first.map(isCommand) == false: 1
      case ("auth", _): 1
      case ("hello", _), ("acl", _): 2
      case ("config", _), ("sentinel", _): 3
      case ("migrate", _): 4
      default: words.count
      }
    var shown = words.prefix(shownCount).map { word -> [UInt8] in
      let isText = word.allSatisfy { $0 > 0x20 } && String(validating: word, as: UTF8.self) != nil
      return isText && !word.isEmpty ? word : Array(QuotedBytes.text(of: word).utf8)
    }
    let hasSecret = shown.count < words.count
    if !hasSecret, text.count >= MonitorSupport.textSizeBytesMax {
      // The last word is incomplete, so a URL in it may lack the `@` that reveals a password.
      shown = shown.dropLast() + [Array("…".utf8)]
    }
    return (Array(shown.joined(separator: [0x20])), hasSecret)
  }
}
