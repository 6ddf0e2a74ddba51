/// Deallocates object graphs iteratively. Releasing a linked list of a million objects recursively
/// would overflow the stack.
struct Release {
  private var pending: References

  static func children(of object: ScriptObject) {
    var release = Release(pending: References())
    release.take(from: object)
    release.run()
  }

  static func children(of scope: Scope) {
    var release = Release(pending: References())
    release.take(from: scope)
    release.run()
  }

  /// Empties every object and scope that `roots` can reach, which frees reference cycles too.
  static func everything(from roots: References) {
    var release = Release(pending: roots)
    while !release.pending.objects.isEmpty || !release.pending.scopes.isEmpty {
      if let object = release.pending.objects.popLast() { release.take(from: object) }
      if let scope = release.pending.scopes.popLast() { release.take(from: scope) }
    }
  }

  private mutating func run() {
    while true {
      if var object = pending.objects.popLast() {
        if isKnownUniquelyReferenced(&object) { take(from: object) }
      } else if var scope = pending.scopes.popLast() {
        if isKnownUniquelyReferenced(&scope) { take(from: scope) }
      } else {
        return
      }
    }
  }

  private mutating func take(from object: ScriptObject) {
    guard object.deferred == nil else { return }
    pending.add(object.values)
    pending.add(object.elements.array)
    (object.values, object.elements) = ([], ElementList())
    if let prototype = object.prototype, prototype.prototype?.prototype != nil {
      pending.objects.append(prototype)
      object.prototype = nil
    }
    switch object.content {
    case .plain, .array: break
    default:
      pending.add(object.content)
      object.content = .plain
    }
  }

  private mutating func take(from scope: Scope) {
    for index in 0..<scope.count {
      guard case .object(let child) = scope.values[index] else { continue }
      pending.objects.append(child)
      scope.values[index] = .undefined
    }
    if let parent = scope.takeParent() { pending.scopes.append(parent) }
  }
}
