import EngineAPI

/// A row source that retains its rows as they are read, so that `\last` can show them again.
public protocol RepeatableRows: RowSource {
  /// Whether all rows were retained. Valid only after the last row, since there may be too many.
  var canRepeat: Bool { get }
}
