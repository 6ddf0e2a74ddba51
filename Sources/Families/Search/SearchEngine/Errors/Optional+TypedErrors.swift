/// Replacements for `??` with a throwing right side, because the operator erases the error type.
extension Optional {
  func or(_ other: @autoclosure () throws(SearchError) -> Wrapped?) throws(SearchError) -> Wrapped?
  {
    if let self { return self }
    return try other()
  }

  func orMake(_ value: @autoclosure () throws(SearchError) -> Wrapped) throws(SearchError)
    -> Wrapped
  {
    if let self { return self }
    return try value()
  }
}
