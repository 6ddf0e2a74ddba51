/// A kind of name that the grammar allows at the cursor.
public enum CompletionKind: Equatable, Sendable {
  /// A table, view, sequence or other relation.
  case relation
  case column
  case function
  case type
  case schema
  case setting
  case cursor
  case preparedStatement
  /// A name that the statement defines, which cannot be completed.
  case newName
}
