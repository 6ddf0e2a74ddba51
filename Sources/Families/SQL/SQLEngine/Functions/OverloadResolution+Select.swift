extension OverloadResolution {
  /// A candidate with as many parameter types as the call has arguments.
  struct Candidate {
    var index: Int
    var parameters: [TypeID]
    var isVariadicExpansion: Bool
    var defaultCount: Int
  }

  /// Whether every argument can be implicitly coerced to its parameter type.
  static func canCoerce(
    _ arguments: [TypeID], to parameters: [TypeID], catalog: any CatalogAccess
  ) -> Bool {
    for (argument, parameter) in zip(arguments, parameters) {
      if !canCoerce(argument, to: parameter, catalog: catalog) { return false }
    }
    return PolymorphicTypes.resolve(parameters, arguments, catalog: catalog) != nil
  }

  private static func canCoerce(
    _ argument: TypeID, to parameter: TypeID, catalog: any CatalogAccess
  ) -> Bool {
    if argument == parameter || parameter == .any { return true }
    if parameter.isPolymorphic { return true }
    if argument == .unknown { return true }
    if parameter == .record { return catalog.isRow(argument) }
    if parameter == .recordArray, let element = catalog.typeInfo(argument)?.elementID {
      return catalog.isRow(element)
    }
    return CastRegistry.path(from: argument, to: parameter, in: .implicit, catalog: catalog) != nil
  }

  /// Narrows the candidates by PostgreSQL's rules. The call is resolved if exactly one remains.
  ///
  /// **Source:** PostgreSQL 15, parse_func.c: func_select_candidate.
  static func select(
    _ arguments: [TypeID], among candidates: [Candidate], catalog: any CatalogAccess
  ) -> [Candidate] {
    // Treat domains as their base types.
    let actual = arguments.map { $0 == .unknown ? $0 : catalog.baseType(of: SQLType($0)).id }
    var survivors = best(candidates) { candidate in
      zip(actual, candidate.parameters).count { $0 != .unknown && $0 == $1 }
    }
    if survivors.count == 1 { return survivors }
    let categories = actual.map { category(of: $0, catalog) }
    survivors = best(survivors) { candidate in
      candidate.parameters.indices.count { position in
        actual[position] != .unknown
          && (candidate.parameters[position] == actual[position]
            || isPreferred(candidate.parameters[position], in: categories[position], catalog))
      }
    }
    if survivors.count == 1 { return survivors }
    guard actual.contains(.unknown) else { return survivors }
    let narrowed = resolveUnknowns(actual, categories, survivors, catalog)
    if narrowed.count == 1 { return narrowed }
    // As a last resort, if all known arguments have the same type, assume that the unknown ones
    // have it too.
    let known = Set(actual.filter { $0 != .unknown })
    guard known.count == 1, let type = known.first else { return narrowed }
    let assumed = [TypeID](repeating: type, count: actual.count)
    let fitting = narrowed.filter { canCoerce(assumed, to: $0.parameters, catalog: catalog) }
    return fitting.count == 1 ? fitting : narrowed
  }

  /// Keeps the candidates with the highest count, or all of them if the highest count is 0.
  private static func best(_ candidates: [Candidate], _ count: (Candidate) -> Int) -> [Candidate] {
    let counts = candidates.map(count)
    guard let most = counts.max(), most > 0 else { return candidates }
    return zip(candidates, counts).filter { $0.1 == most }.map(\.0)
  }

  private static func category(of type: TypeID, _ catalog: any CatalogAccess)
    -> TypeInfo.Category
  {
    type == .unknown ? .unknown : catalog.typeInfo(type)?.category ?? .user
  }

  private static func isPreferred(
    _ type: TypeID, in category: TypeInfo.Category, _ catalog: any CatalogAccess
  ) -> Bool {
    guard let info = catalog.typeInfo(type), info.isPreferred else { return false }
    return info.category == category
  }

  /// Resolves each unknown argument to the string category if any candidate accepts it, otherwise
  /// to the one category that all candidates accept. Preferred types win within the category.
  private static func resolveUnknowns(
    _ actual: [TypeID], _ categories: [TypeInfo.Category], _ candidates: [Candidate],
    _ catalog: any CatalogAccess
  ) -> [Candidate] {
    var slots: [Int: (category: TypeInfo.Category, hasPreferred: Bool)] = [:]
    for position in actual.indices where actual[position] == .unknown {
      let found = candidates.map { category(of: $0.parameters[position], catalog) }
      let chosen: TypeInfo.Category
      if found.contains(.string) {
        chosen = .string
      } else {
        let distinct = Set(found)
        guard distinct.count == 1, let only = distinct.first else { return candidates }
        chosen = only
      }
      let hasPreferred = candidates.contains {
        isPreferred($0.parameters[position], in: chosen, catalog)
      }
      slots[position] = (chosen, hasPreferred)
    }
    let fitting = candidates.filter { candidate in
      slots.keys.sorted().allSatisfy { position in
        guard let slot = slots[position] else { return true }
        let type = candidate.parameters[position]
        guard category(of: type, catalog) == slot.category else { return false }
        return !slot.hasPreferred || isPreferred(type, in: slot.category, catalog)
      }
    }
    return fitting.isEmpty ? candidates : fitting
  }
}
