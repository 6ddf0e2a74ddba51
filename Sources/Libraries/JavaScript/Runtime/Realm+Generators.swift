extension Realm {
  /// The object that a generator function gives.
  func generator(_ code: FunctionCode, _ scope: Scope) throws(ScriptFault) -> ScriptValue {
    throw unsupported("generator functions are not supported: return an array")
  }
}
