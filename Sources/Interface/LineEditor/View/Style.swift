import EngineAPI

/// The role of a span of text on the screen, which a ``Palette`` maps to colors.
enum Style: Hashable, Sendable {
  case plain, prompt, continuationPrompt, hint
  case token(Token.Kind)
  /// The replacement for a nonprinting character, such as `^A`.
  case substitute
  /// The label of a folded paste.
  case chip
  /// The part of a history entry that a search matched.
  case match
  /// Text below the statement: completion names, remarks and failures.
  case panel, remark, failure
}
