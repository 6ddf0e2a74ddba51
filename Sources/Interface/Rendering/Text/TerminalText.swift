import EngineAPI

/// Makes output safe for a terminal without changing its layout: line feeds and tabs stay, and any
/// other control character or invalid UTF-8 becomes an escape such as `\x1b`.
///
/// It is applied twice. The renderer applies it to formats that pass data through unchanged, such
/// as CSV. The program's terminal outputs apply it to everything, and let only Loupe's own colors
/// pass, so text that bypasses the renderer cannot control the terminal either.
public enum TerminalText {
  private static let colors: Set<[UInt8]> = {
    let roles = Figure.Role.allCases
    let parameters = ResultPalette.allCases.flatMap { roles.map($0.parameters) } + ["0"]
    return Set(parameters.filter { !$0.isEmpty }.map { Array("\u{1B}[\($0)m".utf8) })
  }()
  private static let colorSizeBytesMax = 16

  /// - Parameter keepsColors: the sequences of ``ResultPalette`` stay as they are.
  public static func escaped(_ bytes: [UInt8], keepsColors: Bool) -> [UInt8] {
    var result: [UInt8] = []
    var rest = bytes[...]
    while let start = rest.firstIndex(where: { !isPlain($0) }) {
      result += rest[..<start]
      rest = rest[start...]
      var count = 1
      if rest[start] >= 0x80 {
        count = rest.prefix { $0 >= 0x80 }.count
      } else if keepsColors, let color = color(at: rest) {
        result += color
        rest = rest.dropFirst(color.count)
        continue
      }
      // JSON allows DEL in a string, and has no `\x`.
      result += (rest[start] == 0x7F ? "\\u007f" : VisibleText.line(rest.prefix(count))).utf8
      rest = rest.dropFirst(count)
    }
    return result + rest
  }

  /// Escapes control characters in a string.
  public static func escaped(_ text: String, keepsColors: Bool) -> String {
    String(decoding: escaped(Array(text.utf8), keepsColors: keepsColors), as: UTF8.self)
  }

  /// Removes the color sequences from escaped text.
  public static func uncolored(_ bytes: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    var rest = bytes[...]
    while let start = rest.firstIndex(of: 0x1B) {
      result += rest[..<start]
      rest = rest[start...].dropFirst(color(at: rest[start...])?.count ?? 1)
    }
    return result + rest
  }

  private static func isPlain(_ byte: UInt8) -> Bool {
    byte &- 0x20 < 0x5F || byte == 0x0A || byte == 0x09
  }

  private static func color(at bytes: ArraySlice<UInt8>) -> [UInt8]? {
    guard let end = bytes.prefix(colorSizeBytesMax).firstIndex(of: UInt8(ascii: "m")) else {
      return nil
    }
    let sequence = Array(bytes[...end])
    return colors.contains(sequence) ? sequence : nil
  }
}

/// An output that escapes control characters if it leads to a terminal.
public protocol TerminalOutput: TextOutput {
  /// Writes Loupe's own cursor movements and screen controls unchanged.
  func write(unescaped text: String)
}

extension TextOutput {
  /// Writes text that is meant to control the terminal. It must not contain unescaped data.
  public func write(controls text: String) {
    guard let terminal = self as? any TerminalOutput else { return write(text) }
    terminal.write(unescaped: text)
  }
}

extension Renderer {
  /// The output for data that is written as it is stored: a terminal gets its control characters
  /// escaped, and a file or pipe gets the exact bytes.
  public func dataOutput(_ output: any TextOutput) -> any TextOutput {
    presentation.isTerminal ? EscapingOutput(output) : output
  }
}

private final class EscapingOutput: TextOutput {
  private let output: any TextOutput

  init(_ output: any TextOutput) { self.output = output }

  func write(_ bytes: [UInt8]) { output.write(TerminalText.escaped(bytes, keepsColors: false)) }

  func write(_ text: String) { write(Array(text.utf8)) }

  func flush() { output.flush() }

  var isClosed: Bool { output.isClosed }
}
