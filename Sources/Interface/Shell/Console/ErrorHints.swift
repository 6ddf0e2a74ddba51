import EngineAPI
import EngineHost
import Workbench

/// Adds the shell's own hints to errors.
public struct ErrorHints {
  /// Set in interactive sessions, so that errors can suggest an equivalent command.
  var aliases: CommandAliases?
  /// Set for scripts: an error says so if its statement looks like another family's.
  public var familyHints: FamilyHints?

  /// Returns the error with the most specific hint that applies.
  mutating func adding(to error: EngineError, of statement: String, in workbench: Workbench)
    -> EngineError
  {
    let family = workbench.current.lastHost?.family
    var error = error
    if let hint = QuotedValue.hint(for: error, in: statement, of: family) { error.hint = hint }
    error = aliases?.addingHint(error, of: statement, in: family) ?? error
    if let hint = familyHints?.hint(for: error, of: statement, workbench) { error.hint = hint }
    if let hint = PastedText.hint(for: error, in: statement) { error.hint = hint }
    return error
  }
}
