import POSIX

/// The environment variables that describe the terminal.
public struct TerminalEnvironment: Equatable, Sendable {
  /// `TERM`; empty if unset.
  public var term: String
  /// `COLORTERM`; empty if unset.
  public var colorTerm: String
  /// `COLORFGBG`: `foreground;background`, as indexes into the 16 standard colors.
  public var colorFGBG: String
  /// Whether `NO_COLOR` is set and not empty.
  public var forbidsColor: Bool

  public init(
    term: String, colorTerm: String = "", colorFGBG: String = "", forbidsColor: Bool = false
  ) {
    self.term = term
    self.colorTerm = colorTerm
    self.colorFGBG = colorFGBG
    self.forbidsColor = forbidsColor
  }

  /// The environment of this process.
  public static var current: TerminalEnvironment {
    TerminalEnvironment(
      term: variable("TERM"), colorTerm: variable("COLORTERM"), colorFGBG: variable("COLORFGBG"),
      forbidsColor: !variable("NO_COLOR").isEmpty)
  }

  /// Whether the terminal supports cursor movement.
  public var canEdit: Bool { !term.isEmpty && term != "dumb" }

  /// Whether the terminal supports at least 256 colors.
  public var supports256Colors: Bool {
    !colorTerm.isEmpty || term.contains("256color") || term.contains("direct")
  }

  /// The background according to `COLORFGBG`.
  public var background: Palette.Background {
    guard let last = colorFGBG.split(separator: ";").last, let color = Int(last) else {
      return .unknown
    }
    switch color {
    case 0...6, 8: return .dark
    case 7, 9...15: return .light
    default: return .unknown
    }
  }

  private static func variable(_ name: String) -> String {
    guard let value = getenv(name) else { return "" }
    return String(cString: value)
  }
}
