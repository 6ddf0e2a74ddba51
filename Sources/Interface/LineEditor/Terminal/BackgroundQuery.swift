import POSIX

/// Queries a terminal for its background color.
///
/// It sends two queries: OSC 11 for the color, and then DA1 for the device attributes, which every
/// terminal supports. The DA1 response shows that no color will follow, so most terminals without
/// OSC 11 cause no timeout.
///
/// **Source:** xterm's ctlseqs, "Operating System Commands".
enum BackgroundQuery {
  static let timeoutMilliseconds = 50

  struct Response: Equatable {
    /// The background; nil if the terminal did not report it.
    var background: Palette.Background?
    /// Keystrokes that arrived during the query.
    var typed: [UInt8]
  }

  /// Sends the queries and waits up to ``timeoutMilliseconds``. ``InputDecoder`` discards a late
  /// response.
  static func run(input: Int32, output: Int32) -> Response {
    var saved = termios()
    guard tcgetattr(input, &saved) == 0 else { return Response(background: nil, typed: []) }
    var quiet = saved
    quiet.c_lflag &= ~tcflag_t(ECHO | ICANON)
    guard tcsetattr(input, TCSANOW, &quiet) == 0 else {
      return Response(background: nil, typed: [])
    }
    defer { tcsetattr(input, TCSADRAIN, &saved) }
    TerminalDevice.write(Array("\u{1B}]11;?\u{1B}\\\u{1B}[c".utf8), to: output)
    var received: [UInt8] = []
    for _ in 0..<timeoutMilliseconds / 5 {
      guard TerminalDevice.wait(for: input, milliseconds: 5) == .input else { continue }
      let bytes = TerminalDevice.read(input)
      received += bytes
      if bytes.isEmpty || isComplete(received) { break }
    }
    return parse(received)
  }

  /// Whether the DA1 response has arrived.
  private static func isComplete(_ bytes: [UInt8]) -> Bool {
    guard let start = find("\u{1B}[?", in: bytes) else { return false }
    return bytes[start...].contains(UInt8(ascii: "c"))
  }

  /// Separates the terminal's responses from the user's keystrokes.
  static func parse(_ bytes: [UInt8]) -> Response {
    var typed = bytes
    var background: Palette.Background?
    if let start = find("\u{1B}]11;", in: typed) {
      let end = typed[start...].firstIndex { $0 == 0x07 || $0 == 0x5C } ?? typed.count - 1
      background = luminance(String(decoding: typed[start...end], as: UTF8.self)).map {
        $0 < 0.5 ? .dark : .light
      }
      typed.removeSubrange(start...end)
    }
    if let start = find("\u{1B}[?", in: typed) {
      let end = typed[start...].firstIndex(of: UInt8(ascii: "c")) ?? typed.count - 1
      typed.removeSubrange(start...end)
    }
    return Response(background: background, typed: typed)
  }

  /// The luminance of a color response such as `…rgb:ffff/ffff/dddd…`.
  /// - Returns: 0 (black) to 1 (white).
  private static func luminance(_ response: String) -> Double? {
    guard let colon = response.utf8.firstIndex(of: UInt8(ascii: ":")) else { return nil }
    let parts = response[response.index(after: colon)...].split(separator: "/").prefix(3).map {
      part -> Double? in
      let digits = part.prefix(4).prefix(while: \.isHexDigit)
      guard let value = Int(digits, radix: 16) else { return nil }
      return Double(value) / Double((1 << (4 * digits.count)) - 1)
    }
    guard parts.count == 3, let red = parts[0], let green = parts[1], let blue = parts[2] else {
      return nil
    }
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue
  }

  private static func find(_ text: String, in bytes: [UInt8]) -> Int? {
    let wanted = Array(text.utf8)
    guard bytes.count >= wanted.count else { return nil }
    return (0...(bytes.count - wanted.count)).first {
      bytes[$0..<($0 + wanted.count)].elementsEqual(wanted)
    }
  }
}
