import EngineAPI

/// Why a script does not go on.
public enum ScriptFault: Error {
  /// Something was thrown, and a `catch` may take it: ``Realm/thrown``.
  case thrown
  /// The statement was stopped: no `catch` sees it.
  case ended(EngineError)
}
