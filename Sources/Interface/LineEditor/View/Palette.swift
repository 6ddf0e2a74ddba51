import EngineAPI

/// The colors of the line editor.
///
/// No palette sets a background color or uses plain blue or yellow, which are unreadable on some
/// backgrounds.
public struct Palette: Equatable, Sendable {
  /// The brightness of the terminal's background.
  public enum Background: Equatable, Sendable {
    case light, dark, unknown
  }

  /// The SGR (select graphic rendition) parameters of each style.
  private let codes: [Style: String]

  /// The palette for `NO_COLOR`. Hints and remarks stay faint, because intensity is not a color.
  public static let colorless = Palette(codes: [
    .hint: "2", .continuationPrompt: "2", .remark: "2", .match: "7", .chip: "7", .substitute: "7",
  ])

  /// A 16-color palette that is readable on any background.
  public static let neutral = Palette(codes: [
    .prompt: "1", .continuationPrompt: "2", .hint: "2", .substitute: "7", .chip: "7", .match: "7",
    .remark: "2", .failure: "31", .token(.keyword): "1", .token(.function): "36",
    .token(.string): "32", .token(.number): "35", .token(.parameter): "35", .token(.comment): "2",
    .token(.error): "4;31",
  ])

  /// The palette for 256-color terminals with a dark background.
  public static let dark = Palette(codes: [
    .prompt: "1", .continuationPrompt: "38;5;244", .hint: "38;5;244", .substitute: "7", .chip: "7",
    .match: "7", .remark: "38;5;246", .failure: "38;5;210", .token(.keyword): "1;38;5;117",
    .token(.function): "38;5;183", .token(.string): "38;5;150", .token(.number): "38;5;180",
    .token(.parameter): "38;5;180", .token(.comment): "38;5;246", .token(.punctuation): "38;5;250",
    .token(.error): "4;38;5;210",
  ])

  /// The palette for 256-color terminals with a light background.
  public static let light = Palette(codes: [
    .prompt: "1", .continuationPrompt: "38;5;245", .hint: "38;5;245", .substitute: "7", .chip: "7",
    .match: "7", .remark: "38;5;242", .failure: "38;5;124", .token(.keyword): "1;38;5;25",
    .token(.function): "38;5;91", .token(.string): "38;5;28", .token(.number): "38;5;130",
    .token(.parameter): "38;5;130", .token(.comment): "38;5;243", .token(.punctuation): "38;5;238",
    .token(.error): "4;38;5;124",
  ])

  private init(codes: [Style: String]) { self.codes = codes }

  /// Chooses the palette for a terminal.
  /// - Parameters:
  ///   - environment: the terminal's environment variables.
  ///   - background: the background that the terminal reported; nil if it was not queried or did
  ///     not respond.
  public init(for environment: TerminalEnvironment, background: Background? = nil) {
    guard !environment.forbidsColor else {
      self = .colorless
      return
    }
    let known = background ?? environment.background
    switch environment.supports256Colors ? known : .unknown {
    case .dark: self = .dark
    case .light: self = .light
    case .unknown: self = .neutral
    }
  }

  /// The SGR parameters of a style; empty for plain text.
  func code(for style: Style) -> String { codes[style] ?? "" }
}
