/// What the scripts of `moving_fn` ask of a window of values.
///
/// **Source:** Elasticsearch, MovingFunctions. `holt` and `holtWinters` are not there yet.
enum MovingFunctions {
  static func call(_ name: String, _ arguments: [ScriptValue]) -> ScriptValue? {
    guard case .list(let list)? = arguments.first else { return nil }
    let values = list.values.compactMap(\.number).filter { !$0.isNaN }
    let option = arguments.count > 1 ? arguments[1].number : nil
    let count = Double(values.count)
    switch name {
    case "max": return .double(values.max() ?? .nan)
    case "min": return .double(values.min() ?? .nan)
    case "sum": return .double(Aggregator.sum(values))
    case "unweightedAvg": return .double(Aggregator.sum(values) / count)
    case "stdDev":
      guard let average = option else { return nil }
      let squares = values.map { ($0 - average) * ($0 - average) }
      return .double((Aggregator.sum(squares) / count).squareRoot())
    case "linearWeightedAvg":
      // All weights begin with one more, there as here.
      let weights = values.indices.reduce(1) { $0 + Double($1 + 1) }
      let sum = values.enumerated().reduce(0) { $0 + $1.element * Double($1.offset + 1) }
      return .double(values.isEmpty ? .nan : sum / weights)
    case "ewma":
      guard let alpha = option else { return nil }
      let average = values.dropFirst().reduce(values.first ?? .nan) { old, value in
        value * alpha + old * (1 - alpha)
      }
      return .double(average)
    default: return nil
    }
  }
}
