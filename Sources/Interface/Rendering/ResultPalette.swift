import EngineAPI

/// The colors of results. Color only reinforces what a symbol or a word already shows.
public enum ResultPalette: String, CaseIterable, Sendable {
  /// No escape sequences, for `NO_COLOR`, pipes and files.
  case none
  /// A palette that is readable on any background: bold, faint, and the 16 standard colors.
  case neutral
  case dark
  case light

  /// The SGR parameters of a role; empty if the role has no color.
  func parameters(of role: Figure.Role) -> String {
    switch (self, role) {
    case (.none, _), (_, .plain): ""
    case (_, .dim): "2"
    case (.neutral, .good): "32"
    case (.neutral, .warning): "33"
    case (.neutral, .accent): "1;36"
    case (.neutral, .bad): "1;31"
    case (.dark, .good): "92"
    case (.dark, .warning): "93"
    case (.dark, .bad): "91"
    case (.dark, .accent): "96"
    case (.light, .good): "38;5;28"
    case (.light, .warning): "1;38;5;130"
    case (.light, .bad): "38;5;160"
    case (.light, .accent): "1;38;5;25"
    case (_, .participant1): participantParameters[0]
    case (_, .participant2): participantParameters[1]
    case (_, .participant3): participantParameters[2]
    case (_, .participant4): participantParameters[3]
    case (_, .participant5): participantParameters[4]
    case (_, .participant6): participantParameters[5]
    }
  }

  /// The background of a row that the last statement changed; nil where none is known to be safe.
  var changeBackground: UInt8? {
    switch self {
    case .none, .neutral: nil
    case .dark: 237
    case .light: 254
    }
  }

  /// Nodes and sessions are never red or green, which mean bad and good.
  private var participantParameters: [String] {
    switch self {
    case .none, .neutral: ["94", "35", "1;33", "36", "95", "1;34"]
    case .dark: ["38;5;75", "38;5;212", "38;5;215", "38;5;80", "38;5;141", "38;5;187"]
    case .light: ["38;5;26", "38;5;162", "38;5;166", "38;5;30", "38;5;92", "38;5;94"]
    }
  }

  /// Wraps a text in a role's color, or returns it unchanged if the role has none.
  public func painted(_ text: String, as role: Figure.Role) -> String {
    let parameters = parameters(of: role)
    return parameters.isEmpty || text.isEmpty ? text : "\u{1B}[\(parameters)m\(text)\u{1B}[0m"
  }
}
