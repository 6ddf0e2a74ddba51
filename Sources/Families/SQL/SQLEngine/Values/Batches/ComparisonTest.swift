import EngineAPI
import SQLSyntax

/// The comparison operators, numbered as in ``ComparisonOperators``.
enum ComparisonTest: Int {
  case equal, notEqual, less, lessOrEqual, greater, greaterOrEqual

  init?(_ name: String) {
    let names = ["=", "<>", "<", "<=", ">", ">="]
    guard let index = names.firstIndex(of: name) else { return nil }
    self.init(rawValue: index)
  }

  /// The equivalent test with the operands swapped.
  var mirrored: ComparisonTest {
    switch self {
    case .equal, .notEqual: self
    case .less: .greater
    case .lessOrEqual: .greaterOrEqual
    case .greater: .less
    case .greaterOrEqual: .lessOrEqual
    }
  }
}
