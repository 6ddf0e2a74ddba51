import EngineAPI

/// The value of a script variable. One that `\gset` has read keeps its type in its own family.
package struct VariableValue: Hashable, Sendable {
  /// The value for `\echo`, and for statements of other families.
  package var text: String
  /// The value in its family's language, if that differs from the text.
  package var literal: String?
  /// Whether no string can stand for it, as for a date, so that `:'name'` inserts the literal too.
  package var isOpaque: Bool
  package var family = ""

  package init(_ text: String, literal: String? = nil, isOpaque: Bool = false) {
    (self.text, self.literal, self.isOpaque) = (text, literal, isOpaque)
  }

  /// The replacement of `:name`.
  /// - Parameter family: the statement's family; nil in a command.
  package func text(in family: String?) -> String { family == self.family ? literal ?? text : text }

  /// The replacement of `:'name'`; nil if that is the quoted text.
  package func opaqueLiteral(in family: String?) -> String? {
    isOpaque && family == self.family ? literal : nil
  }
}
