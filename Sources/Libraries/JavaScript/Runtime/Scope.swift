/// The variables of one call, or of one turn of a loop whose functions keep them.
///
///     values: [this, parameters …, variables …]      places are given out by the compiler
///     parent: where the function was made            so `a` is "one scope out, place 3"
///
/// A function that is kept in a variable and uses that variable's scope would hold itself. So a
/// call that ends lets go of such functions if nothing else holds the scope
/// (``releaseOwnFunctions()``).
final class Scope {
  let values: UnsafeMutablePointer<ScriptValue>
  let count: Int
  private(set) var parent: Scope?
  unowned(unsafe) let realm: Realm
  /// Functions and scopes that hold this one.
  var holderCount = 0

  init(count: Int, parent: Scope?, realm: Realm) {
    self.count = count
    self.parent = parent
    self.realm = realm
    values = .allocate(capacity: count)
    values.initialize(repeating: .undefined, count: count)
    parent?.holderCount += 1
  }

  deinit {
    if holdsObjects { Release.children(of: self) }
    parent?.holderCount -= 1
    values.deinitialize(count: count)
    values.deallocate()
  }

  private var holdsObjects: Bool {
    if parent?.parent != nil { return true }
    for index in 0..<count { if case .object = values[index] { return true } }
    return false
  }

  /// Gives up the scope outside; only while it is let go of.
  func takeParent() -> Scope? {
    parent?.holderCount -= 1
    defer { parent = nil }
    return parent
  }

  /// A new scope with the same values, for the next turn of a loop.
  func copy() -> Scope {
    let next = Scope(count: count, parent: parent, realm: realm)
    next.values.update(from: values, count: count)
    return next
  }

  /// The scope so many steps outside.
  func outer(_ distance: Int) -> Scope {
    var scope = self
    for _ in 0..<distance { if let parent = scope.parent { scope = parent } }
    return scope
  }

  /// At the end of a call: forgets functions that only this scope holds and that hold only it.
  func releaseOwnFunctions() {
    guard holderCount > 0 else { return }
    var ownCount = 0
    for index in 0..<count where isOwnFunction(index) { ownCount += 1 }
    guard ownCount == holderCount else { return }
    for index in 0..<count where isOwnFunction(index) { values[index] = .undefined }
  }

  private func isOwnFunction(_ index: Int) -> Bool {
    guard case .object(var object) = values[index] else { return false }
    // The variable is held here, too, while the object is looked at.
    values[index] = .undefined
    defer { values[index] = .object(object) }
    guard isKnownUniquelyReferenced(&object), case .function(let function) = object.content else {
      return false
    }
    return function.scope === self
  }
}
