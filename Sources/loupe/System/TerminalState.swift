import EngineAPI
import POSIX
import Rendering

/// Detects the terminal's size and capabilities, and reads related environment variables.
enum TerminalState {
  /// Whether both standard input and standard output are terminals.
  static var isInteractive: Bool { isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 }

  static func size(of descriptor: Int32) -> (width: Int, height: Int) {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return (80, 24) }
    return (Int(size.ws_col), max(1, Int(size.ws_row)))
  }

  /// Expands a leading `~` to the home directory, as a shell does.
  static func expandingTilde(_ path: String) -> String {
    guard path == "~" || path.hasPrefix("~/"), let home = variable("HOME") else { return path }
    return home + path.dropFirst()
  }

  /// Reads a line from standard input without the line editor; empty after Ctrl-C.
  static func readInputLine() -> String {
    var line: [UInt8] = []
    var byte: UInt8 = 0
    while read(STDIN_FILENO, &byte, 1) == 1, byte != 0x0A { line.append(byte) }
    return String(decoding: line, as: UTF8.self)
  }

  /// Shows a prompt on standard error, and reads a line without echoing it.
  /// - Returns: nil for an empty line, and after Ctrl-C.
  static func readPassword(after prompt: String) -> String? {
    var original = termios()
    guard tcgetattr(STDIN_FILENO, &original) == 0 else { return nil }
    var silent = original
    silent.c_lflag = silent.c_lflag & ~tcflag_t(ECHO) | tcflag_t(ECHONL)
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent)
    defer { tcsetattr(STDIN_FILENO, TCSANOW, &original) }
    let errors = DescriptorOutput(STDERR_FILENO)
    errors.write(TerminalText.escaped(prompt, keepsColors: false))
    errors.flush()
    let line = readInputLine()
    return line.isEmpty ? nil : line
  }

  /// The default output format for a descriptor: colored boxes on a terminal, and plain TSV
  /// otherwise.
  static func presentation(of descriptor: Int32) -> Presentation {
    guard isatty(descriptor) == 1 else { return Presentation() }
    let size = size(of: descriptor)
    var presentation = Presentation(
      format: .box, isTerminal: true, palette: palette, usesASCII: !isUTF8)
    presentation.fit(width: size.width, height: size.height)
    return presentation
  }

  private static var palette: ResultPalette {
    if let flag = variable("NO_COLOR"), !flag.isEmpty { return .none }
    return variable("TERM") == "dumb" ? .none : .neutral
  }

  private static var isUTF8: Bool {
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap(variable).first { !$0.isEmpty } ?? ""
    let name = locale.lowercased()
    return name.hasSuffix("utf-8") || name.hasSuffix("utf8")
  }

  static func variable(_ name: String) -> String? { getenv(name).map { String(cString: $0) } }
}
