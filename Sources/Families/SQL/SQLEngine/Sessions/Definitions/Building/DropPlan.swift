/// The objects that a DROP removes, in deletion order.
///
/// **Source:** PostgreSQL 15, dependency.c (findDependentObjects, reportDependentObjects). An
/// object is dropped after all its dependents, and the newest dependent is dropped first.
struct DropPlan {
  /// One object or part to drop.
  struct Target {
    var part: CatalogPart
    /// Whether it is dropped without a notice: named in the DROP, or an automatic dependent.
    var isSilent: Bool
    /// The referenced part whose removal causes this one.
    var cause: CatalogPart?
  }

  /// An attempt to drop a part that can only be dropped together with its owner.
  struct OwnedPartError: Error {
    var part: CatalogPart
    var owner: CatalogPart
  }

  /// The parts to drop, in deletion order.
  private(set) var targets: [Target] = []
  private var targetIndexes: [CatalogPart: Int] = [:]
  private var inProgress: Set<CatalogPart> = []
  private let catalog: Catalog
  /// All dependencies by referenced object, once one is needed that the catalog does not index.
  private var dependents: [ObjectID: [Dependency]]?

  init(_ catalog: Catalog, _ originals: [CatalogPart]) throws(OwnedPartError) {
    self.catalog = catalog
    for part in originals {
      // A partition's index can be dropped only with the partition or with the parent index.
      guard case .object(let id) = part, let parent = catalog.index(id)?.parent,
        !originals.contains(.object(parent))
      else { continue }
      throw OwnedPartError(part: part, owner: .object(parent))
    }
    // Objects named in the same DROP do not block each other.
    for part in originals { try add(part, cause: nil, isSilent: true, originals: originals) }
  }

  private mutating func dependencies(on id: ObjectID) -> [Dependency] {
    if dependents == nil {
      if let found = catalog.dependencies(on: id) { return found }
      dependents = Dictionary(grouping: catalog.dependencies, by: \.referenced.object)
    }
    return dependents?[id] ?? []
  }

  /// The part that this one implements. A table lists that for the indexes of its constraints.
  private func owner(of part: CatalogPart) -> CatalogPart? {
    if case .column(let id, let attribute) = part {
      // A partitioned table cannot exist without its key.
      let keys = catalog.relation(id)?.partitioning?.keys ?? []
      return keys.contains { $0.bound.columns.contains(attribute) } ? .object(id) : nil
    }
    guard case .object(let id) = part,
      let holder = catalog.objects[catalog.index(id)?.relation ?? id]
    else { return nil }
    return catalog.dependencies(of: holder).first { $0.kind == .internal && $0.dependent == part }?
      .referenced
  }

  private func isCovered(_ part: CatalogPart) -> Bool {
    targetIndexes[part] != nil || inProgress.contains(part)
      || part.isPart
        && (targetIndexes[.object(part.object)] != nil || inProgress.contains(.object(part.object)))
  }

  private mutating func add(
    _ part: CatalogPart, cause: CatalogPart?, isSilent: Bool, originals: [CatalogPart]
  ) throws(OwnedPartError) {
    if let index = targetIndexes[part] {
      if isSilent { targets[index].isSilent = true }
      return
    }
    if isCovered(part) { return }
    if let owner = owner(of: part), cause != owner, !isCovered(owner) {
      if cause == nil, !originals.contains(owner) { throw OwnedPartError(part: part, owner: owner) }
      return try add(owner, cause: cause, isSilent: isSilent, originals: originals)
    }
    inProgress.insert(part)
    var found: [CatalogPart: Bool] = [:]
    for dependency in dependencies(on: part.object) {
      guard part == dependency.referenced || !part.isPart else { continue }
      let isQuiet =
        dependency.kind != .normal
        || dependency.dependent.isPart && dependency.dependent.object == part.object
          && part == .object(part.object)
      found[dependency.dependent] = (found[dependency.dependent] ?? false) || isQuiet
    }
    for next in found.keys.sorted(by: { $0.creationOrder > $1.creationOrder }) {
      // Skip the parts of an object that is dropped as a whole, unless they have dependents.
      if next.isPart, next.object == part.object, !part.isPart, !hasDependents(next) { continue }
      let isQuiet =
        found[next] ?? false || originals.contains(next)
        || originals.contains(.object(next.object))
      try add(next, cause: part, isSilent: isQuiet, originals: originals)
    }
    inProgress.remove(part)
    targetIndexes[part] = targets.count
    targets.append(Target(part: part, isSilent: isSilent, cause: cause))
  }

  private func hasDependents(_ part: CatalogPart) -> Bool {
    if case .constraint = part { return true }
    return false
  }

  /// The parts that are dropped only because of CASCADE, oldest first.
  var reported: [Target] { targets.reversed().filter { !$0.isSilent } }
}
