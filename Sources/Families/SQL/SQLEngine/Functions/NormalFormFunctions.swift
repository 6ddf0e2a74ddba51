import EngineAPI
import SQLSyntax
import UnicodeText

/// `normalize` and `IS NORMALIZED`.
///
/// **Source:** Unicode Standard Annex 15.
enum NormalFormFunctions {
  static let functions: [FunctionDefinition] = [
    function("normalize(text) text") { a, context throws(EngineError) in
      .text(try normal(a[0], "NFC", context))
    },
    function("normalize(text, text) text") { a, context throws(EngineError) in
      .text(try normal(a[0], name(a[1]), context))
    },
    function("is_normalized(text) bool") { a, context throws(EngineError) in
      .bool(try normal(a[0], "NFC", context) == a[0].bytes)
    },
    function("is_normalized(text, text) bool") { a, context throws(EngineError) in
      .bool(try normal(a[0], name(a[1]), context) == a[0].bytes)
    },
  ]

  private static func name(_ value: SQLValue) -> String {
    String(decoding: value.bytes, as: UTF8.self).uppercased()
  }

  private static func normal(_ value: SQLValue, _ name: String, _ context: EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    guard let form = NormalizationForm(rawValue: name) else {
      throw .sql(.invalidParameterValue, "invalid normalization form: \(name)")
    }
    if let stop = context.budget.poll(taking: form.workSizeBytes(for: value.bytes.count)) {
      throw .stopped(stop)
    }
    return form.normalize(value.bytes)
  }
}
