import EngineAPI

/// How many optional clauses must match: `2`, `-1`, `75%`, `3<90%`.
struct MinimumMatch {
  private struct Rule {
    /// The rule applies if the number of clauses exceeds this.
    var above: Int
    var number: Int
    var isPercentage: Bool
  }

  private var rules: [Rule] = []

  /// - Returns: nil if the options have no `minimum_should_match`.
  init?(_ options: Options) throws(SearchError) {
    guard let text = try options.text("minimum_should_match") else { return nil }
    let words = text.split(separator: "<", omittingEmptySubsequences: false).map(\.trimmed)
    for part in words.joined(separator: "<").split(separator: " ") {
      let sides = part.split(separator: "<", maxSplits: 1, omittingEmptySubsequences: false)
      let value = sides[sides.count - 1]
      let isPercentage = value.hasSuffix("%")
      guard let number = Int32(isPercentage ? value.dropLast() : value),
        let above = sides.count == 2 ? Int(sides[0]) : -1
      else {
        try Options.reject(
          SearchError("number_format_exception", "For input string: \"\(part)\""))
        return nil
      }
      rules.append(Rule(above: above, number: Int(number), isPercentage: isPercentage))
    }
  }

  init(percentage: Int) { rules = [Rule(above: -1, number: percentage, isPercentage: true)] }

  func count(of total: Int) -> Int {
    guard let rule = rules.prefix(while: { total > $0.above }).last else { return total }
    let count = rule.isPercentage ? total * rule.number / 100 : rule.number
    return max(0, rule.number < 0 ? total + count : count)
  }

  /// Only a Boolean query is affected, as in Elasticsearch.
  func applied(to plan: Plan) -> Plan {
    guard case .bool(var clauses) = plan else { return plan }
    clauses.minimum = count(of: clauses.should.count)
    return .bool(clauses)
  }
}
