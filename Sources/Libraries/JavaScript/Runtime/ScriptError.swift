import EngineAPI

/// The reason that a script stopped executing.
public enum ScriptError: Error {
  /// A JavaScript exception, which `catch` can handle. Its value is in ``Realm/thrown``.
  case thrown
  /// The statement was canceled. Scripts cannot catch this.
  case aborted(EngineError)
}
