import EngineAPI

/// `$firstN`, `$lastN`, `$minN` and `$maxN`, which are both accumulators and array operators.
enum NValue {
  static func arguments(_ value: BSONValue, of name: String, _ context: CommandContext)
    throws(EngineError) -> (input: BSONValue, count: BSONValue)
  {
    let errors = Options.Errors.custom(
      noun: "argument", unknown: 5_787_901, notObject: name.hasPrefix("$m") ? 5_787_900 : 5_787_801)
    return try context.readOptions(value, of: name, errors: errors) { options in
      let count = options.required("n", missing: 5_787_906)
      return (options.required("input", missing: 5_787_907), count)
    }
  }

  /// Checks the value of `n`.
  static func count(_ value: BSONValue?) throws(EngineError) -> Int {
    guard let count = value?.integer else {
      throw .server(
        value?.isNumber == true ? 5_787_903 : 5_787_902,
        "Value for 'n' must be of integral type, but found " + ExpressionLibrary.text(value))
    }
    guard count > 0 else { throw .server(5_787_908, "'n' must be greater than 0, found \(count)") }
    return count
  }

  static func pick(_ name: String, _ count: Int, from values: [BSONValue], _ collation: Collation?)
    -> BSONValue
  {
    switch name {
    case "$firstN": return .array(Array(values.prefix(count)))
    case "$lastN": return .array(values.suffix(count))
    default:
      let order = name == "$minN" ? ElementOrder.ascending : .descending
      return .array(Array(order.sorted(values.filter { !$0.isNull }, collation).prefix(count)))
    }
  }
}
