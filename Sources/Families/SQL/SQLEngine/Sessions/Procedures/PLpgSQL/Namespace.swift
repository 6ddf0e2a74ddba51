/// The names declared in a block, with a link to the enclosing block's names.
final class Namespace {
  let parent: Namespace?
  let label: String?
  /// Variable indices, keyed by name.
  private(set) var variables: [String: Int] = [:]

  init(parent: Namespace?, label: String?) {
    self.parent = parent
    self.label = label
  }

  func declare(_ name: String, _ variable: Int) { variables[name] = variable }

  /// A copy that later declarations do not change.
  var snapshot: Namespace {
    let copy = Namespace(parent: parent?.snapshot, label: label)
    copy.variables = variables
    return copy
  }

  /// Resolves a dotted path to a variable and the number of names consumed. Inner blocks take
  /// precedence, and within a block, variables take precedence over the label.
  func find(_ path: [String]) -> (variable: Int, used: Int)? {
    guard let first = path.first else { return nil }
    var current: Namespace? = self
    while let here = current {
      if let found = here.variables[first] { return (found, 1) }
      if here.label == first, path.count > 1, let found = here.variables[path[1]] {
        return (found, 2)
      }
      current = here.parent
    }
    return nil
  }
}
