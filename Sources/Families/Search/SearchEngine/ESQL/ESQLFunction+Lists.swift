/// Conditional functions and multivalue functions.
extension ESQLFunction {
  private static func extreme(_ isGreater: Bool) -> ESQLFunction {
    ESQLFunction(1, 1000, of: common) { arguments, _ in
      ESQLValue.multivalue(arguments.flatMap(\.values)).extreme(isGreatest: isGreater)
    }
  }

  private static func extremeOfList(_ isGreater: Bool) -> ESQLFunction {
    ESQLFunction(1, 1, of: common) { arguments, _ in
      arguments[0].extreme(isGreatest: isGreater)
    }
  }

  /// Resolves a zero-based list index. A negative index counts from the end.
  private static func resolvedIndex(_ value: ESQLValue, in values: [ESQLValue]) -> Int {
    let index = clampedInt(value)
    return index < 0 ? index + values.count : index
  }

  /// - Parameter share: the quantile, from 0 to 1.
  private static func quantile(_ share: Double, of value: ESQLValue) -> ESQLValue {
    let numbers = value.values.compactMap(\.number).sorted()
    guard !numbers.isEmpty else { return .null }
    let rank = min(max(share, 0), 1) * Double(numbers.count - 1)
    let low = Int(rank)
    let next = numbers[min(low + 1, numbers.count - 1)]
    return .double(numbers[low] + (next - numbers[low]) * (rank - Double(low)))
  }

  static let lists: [String: ESQLFunction] = [
    "greatest": extreme(true), "least": extreme(false),
    "coalesce": ESQLFunction(1, 1000, of: common, isStrict: false) { arguments, _ in
      arguments.first { !$0.isNull } ?? .null
    },
    "case": ESQLFunction(
      2, 1000,
      of: { types in
        common(
          types.indices.filter { !$0.isMultiple(of: 2) || $0 == types.indices.last }.map {
            types[$0]
          })
      },
      isStrict: false
    ) { arguments, _ in
      for index in stride(from: 0, to: arguments.count - 1, by: 2)
      where arguments[index] == .bool(true) {
        return arguments[index + 1]
      }
      return arguments.count % 2 == 1 ? arguments[arguments.count - 1] : .null
    },
    "mv_count": ESQLFunction(1, 1, .integer) { arguments, _ in
      .int(Int64(arguments[0].values.count))
    },
    "mv_first": ESQLFunction(1, 1, of: common) { arguments, _ in arguments[0].values.first ?? .null
    },
    "mv_last": ESQLFunction(1, 1, of: common) { arguments, _ in arguments[0].values.last ?? .null },
    "mv_min": extremeOfList(false), "mv_max": extremeOfList(true),
    "mv_sum": ESQLFunction(1, 1, of: widest) { arguments, _ in
      ESQLAggregate.sum(arguments[0].values)
    },
    "mv_avg": ESQLFunction(1, 1, .double) { arguments, _ in
      let numbers = arguments[0].values.compactMap(\.number)
      return numbers.isEmpty ? .null : .double(Aggregator.sum(numbers) / Double(numbers.count))
    },
    "mv_median": ESQLFunction(1, 1, .double) { arguments, _ in quantile(0.5, of: arguments[0]) },
    "mv_percentile": ESQLFunction(2, 2, .double) { arguments, _ in
      quantile((arguments[1].number ?? 50) / 100, of: arguments[0])
    },
    "mv_append": ESQLFunction(2, 2, of: common) { arguments, _ in
      .multivalue(arguments[0].values + arguments[1].values)
    },
    "mv_slice": ESQLFunction(2, 3, of: { $0[0] }) { arguments, _ in
      let values = arguments[0].values
      let first = resolvedIndex(arguments[1], in: values)
      let last = arguments.count > 2 ? resolvedIndex(arguments[2], in: values) : first
      return .multivalue(values.indices.filter { $0 >= first && $0 <= last }.map { values[$0] })
    },
    "mv_dedupe": ESQLFunction(1, 1, of: common) { arguments, _ in
      var seen: Set<ESQLValue> = []
      return .multivalue(arguments[0].values.filter { seen.insert($0).inserted })
    },
    "mv_sort": ESQLFunction(1, 2, of: common) { arguments, _ in
      let sorted = arguments[0].values.sorted { $0.precedes($1) ?? false }
      let isDescending = arguments.count > 1 && arguments[1].text.lowercased() == "desc"
      return .multivalue(isDescending ? sorted.reversed() : sorted)
    },
  ]
}
