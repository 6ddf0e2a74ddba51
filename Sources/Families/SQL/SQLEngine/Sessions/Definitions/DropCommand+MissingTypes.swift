import EngineAPI
import SQLSyntax

/// DROP … IF EXISTS of an object whose name includes types.
extension SQLSession {
  /// Removes the objects that cannot exist because one of their types does not, with a notice each.
  func skippingMissingTypes(in statement: DropStatement) -> DropStatement {
    var result = statement
    result.objects.removeAll { object in
      guard statement.ifExists, let error = missingType(of: object) else { return false }
      notices.append("\(error.message), skipping")
      return true
    }
    return result
  }

  func missingType(of object: ObjectAddress) -> EngineError? {
    for type in object.typeNames {
      do throws(EngineError) { _ = try names.resolve(type) } catch {
        return [.undefinedObject, .invalidSchemaName].contains(error.sqlState) ? error : nil
      }
    }
    return nil
  }
}

extension ObjectAddress {
  fileprivate var typeNames: [TypeName] {
    switch self {
    case .function(let signature):
      ((signature.parameters ?? []) + signature.orderedParameters).map(\.type)
    case .cast(let source, let target): [source, target]
    case .operatorName(_, let left, let right): [left, right].compactMap(\.self)
    default: []
    }
  }
}
