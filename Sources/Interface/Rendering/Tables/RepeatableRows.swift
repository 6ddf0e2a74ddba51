import EngineAPI

/// Rows that are kept while they are shown, so that `\last` can show them again.
public protocol RepeatableRows: RowSource {
  /// Known behind the last row: there may have been too many.
  var canRepeat: Bool { get }
}
