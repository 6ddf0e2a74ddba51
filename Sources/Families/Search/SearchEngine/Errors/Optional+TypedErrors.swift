/// What `??` does, for a right side that throws: the operator would erase the type of its error.
extension Optional {
  func or(_ other: @autoclosure () throws(SearchFault) -> Wrapped?) throws(SearchFault) -> Wrapped?
  {
    if let self { return self }
    return try other()
  }

  func orMake(_ value: @autoclosure () throws(SearchFault) -> Wrapped) throws(SearchFault)
    -> Wrapped
  {
    if let self { return self }
    return try value()
  }
}
