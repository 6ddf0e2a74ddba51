import EngineAPI
import RegularExpressions

/// citext: the case-insensitive text type.
///
/// Ordering, equality, and keys use the lowercased text (``CaseMapping/folded(_:)``).
///
/// **Source:** PostgreSQL 15, manual, "citext".
enum CaseInsensitiveText {
  static let bundle = BundledExtension(
    name: "citext", version: "1.6", comment: "data type for case-insensitive character strings",
    functions: functions + derivedFunctions, operators: patterns + patternOrder, types: [.citext])

  private static func search(_ a: [SQLValue], _ context: inout EvaluationContext)
    throws(EngineError) -> [RegularExpression.Match]
  {
    var options = RegularExpression.Options()
    options.ignoresCase = true
    return try withRegularExpressionErrors { [options] () throws(RegularExpressionError) in
      let expression = try context.regularExpressions.expression(a[1].bytes, options)
      return try expression.matches(
        in: UTF8Text.scalars(a[0].bytes), from: 0, limit: 1, budget: context.budget)
    }
  }

  static let patterns: [OperatorDefinition] =
    ["citext", "text"].flatMap { right in
      [("~~", false), ("!~~", true), ("~~*", false), ("!~~*", true)].map { name, negates in
        operation("citext \(name) \(right) = bool") { a, context throws(EngineError) in
          .bool(
            try LikePattern.matches(
              a[0].bytes, a[1].bytes, ignoresCase: true, budget: context.budget) != negates)
        }
      }
        + [("~", false), ("!~", true), ("~*", false), ("!~*", true)].map { name, negates in
          operation("citext \(name) \(right) = bool") { a, context throws(EngineError) in
            .bool((try search(a, &context)).isEmpty == negates)
          }
        }
    }

  private static let functions: [FunctionDefinition] =
    [
      function("strpos(citext, citext) int4") { a, _ in
        let matchOffset = StringFunctions.offset(
          of: CaseMapping.folded(a[1].bytes), in: CaseMapping.folded(a[0].bytes), from: 0)
        return .int(matchOffset.map { UTF8Text.characterCount(Array(a[0].bytes[..<$0])) + 1 } ?? 0)
      },
      function("replace(citext, citext, citext) text") { a, _ in
        let (text, part) = (CaseMapping.folded(a[0].bytes), CaseMapping.folded(a[1].bytes))
        guard !part.isEmpty else { return .text(a[0].bytes) }
        var result: [UInt8] = []
        var start = 0
        while let matchOffset = StringFunctions.offset(of: part, in: text, from: start) {
          result += a[0].bytes[start..<matchOffset] + a[2].bytes
          start = matchOffset + part.count
        }
        return .text(result + a[0].bytes[start...])
      },
    ]
    + [("min", -1), ("max", 1)].map { name, sign in
      definition(
        "\(name)(citext) citext", isStrict: false, .immutable,
        .aggregate(
          AggregateDefinition(kind: .normal, isStrict: true, emptyResult: .null) {
            _, _, _ throws(EngineError) in ExtremeAccumulator(type: .citext, sign: sign)
          }))
    }
}
