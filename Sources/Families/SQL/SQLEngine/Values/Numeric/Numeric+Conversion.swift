import EngineAPI
import SQLSyntax

extension Numeric {
  static func float(_ decimal: Numeric, isReal: Bool) throws(EngineError) -> Double {
    guard decimal.decimal != nil else { return decimal.double }
    let double = decimal.double
    let isLost = !double.isFinite || double == 0 && decimal.signum != 0
    return isReal || isLost || decimal.decimal?.digits.count ?? 0 > 4
      ? try ScalarText.parseDouble(decimal.text, isReal: isReal) : double
  }

  static func integer(_ decimal: Numeric, _ title: String) throws(EngineError) -> Int64 {
    if decimal.isNaN { throw .sql(.featureNotSupported, "cannot convert NaN to \(title)") }
    if decimal.decimal == nil {
      throw .sql(.featureNotSupported, "cannot convert infinity to \(title)")
    }
    guard let number = decimal.int64 else { throw .outOfRange(title) }
    return number
  }
}
