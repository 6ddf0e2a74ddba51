import EngineAPI
import Geo

extension QueryCompiler {
  /// Documents whose shapes or places lie to another shape as a request says: `geo_shape`.
  ///
  /// Shapes are read where documents have them, each time: a map of a few thousand is no more.
  func geoShape(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let others = ["boost", "_name", "ignore_unmapped"]
    guard let member = json.members.first(where: { !others.contains($0.name) }) else {
      throw .parsing("[geo_shape] needs a field")
    }
    guard let field = mapping.field(member.name) else {
      if json["ignore_unmapped"]?.bool == true { return .nothing }
      throw queryFault(.illegalArgument("failed to find type for field [\(member.name)]"))
    }
    guard field.type == .geoShape || field.type == .geoPoint else {
      throw queryFault(
        .illegalArgument(
          "Field [\(field.name)] is of unsupported type [\(field.type.rawValue)] for "
            + "[geo_shape] query"))
    }
    let options = member.value
    let shape = try wantedShape(options)
    let relation = options["relation"]?.text?.lowercased() ?? "intersects"
    guard ["intersects", "disjoint", "within", "contains"].contains(relation) else {
      throw .illegalArgument("Unknown shape operation [\(relation)]")
    }
    let (path, budget) = (mapping.sourcePath(of: field), context.budget)
    return filter(boost) { (reader) throws(SearchFault) in
      guard let index = reader.segment.fields[field.name] else { return [] }
      var place = 0
      return try index.documents.kept { (document) throws(SearchFault) in
        if place % 256 == 0 { try PlanRunner.poll(budget) }
        place += 1
        let own = Self.shapes(of: document, field, index, reader.segment, path)
        switch relation {
        case "disjoint": return !own.contains { $0.intersects(shape) }
        case "within": return !own.isEmpty && own.allSatisfy { $0.isWithin(shape) }
        case "contains": return own.contains { shape.isWithin($0) }
        default: return own.contains { $0.intersects(shape) }
        }
      }
    }
  }

  /// `shape`, or one that stands in a document: `indexed_shape`.
  private func wantedShape(_ options: JSON) throws(SearchFault) -> GeoShape {
    if let json = options["shape"] { return try GeoShape(json) }
    guard let place = options["indexed_shape"], let id = place["id"]?.text else {
      throw .illegalArgument("either shape or indexedShapeId is required")
    }
    let name = place["index"]?.text ?? "shapes"
    guard let other = context.catalog.indices[name] else { throw .noIndex(name) }
    guard let source = try other.document(id, at: place).flatMap({ try? JSON(parsing: $0.source) }),
      let json = source.value(at: place["path"]?.text ?? "shape")
    else { throw .illegalArgument("Shape with ID [\(id)] not found") }
    return try GeoShape(json)
  }

  private static func shapes(
    of document: UInt32, _ field: Field, _ index: FieldIndex, _ segment: Segment, _ path: [String]
  ) -> [GeoShape] {
    if field.type == .geoPoint {
      return (index.numbers?[document] ?? []).compactMap { stored in
        let point = GeoPoint(stored: stored)
        return try? GeoShape(
          ["type": "point", "coordinates": [.double(point.longitude), .double(point.latitude)]])
      }
    }
    guard let stored = segment.stored[Int(segment.roots[Int(document)])],
      let source = try? JSON(parsing: stored.source)
    else { return [] }
    return HitWriter.values(source, path[...]).compactMap { try? GeoShape($0) }
  }
}

extension Processor {
  static let shapeMakers: [String: Maker] = [
    "circle": circle
  ]

  /// Makes a polygon of a circle, which no edge leaves by more than an allowed distance.
  private static func circle(_ options: Options, _ budget: StatementBudget) throws(SearchFault)
    -> Action
  {
    let field = try options.requiredText("field")
    let target = try options.text("target_field") ?? field
    let type = try options.requiredText("shape_type")
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    guard type == "geo_shape" || type == "shape" else {
      throw options.fault("shape_type", "illegal [shape_type] value [\(type)]")
    }
    guard let distance = try options.required("error_distance").double, distance > 0 else {
      throw options.fault("error_distance", "error_distance must be above 0")
    }
    return { (document, _) throws(SearchFault) in
      if ignoresMissing, !document.has(field) { return }
      let json = try document.value(at: field)
      guard json["type"]?.text?.lowercased() == "circle", let center = json["coordinates"]?.list,
        center.count >= 2, let x = center[0].double, let y = center[1].double,
        let radius = json["radius"]?.text.flatMap(Distance.metres), radius > 0
      else { throw .illegalArgument("invalid circle definition in [\(field)]") }
      // The cosine of half an edge's angle, by its series: edges are short.
      let half = (2 * min(distance / radius, 0.5)).squareRoot()
      let count = min(1000, max(4, Int((Double.pi / half).rounded(.up))))
      let degree = type == "shape" ? 1 : 111_195.0
      let ring = (0...count).map { step -> JSON in
        let angle = 2 * Double.pi * Double(step % count) / Double(count)
        let width = type == "shape" ? 1 : max(1e-6, Math.cos(y * .pi / 180))
        return [
          .double(x + radius / degree * Math.cos(angle) / width),
          .double(y + radius / degree * Math.sin(angle)),
        ]
      }
      try document.set(target, ["type": "Polygon", "coordinates": [.array(ring)]])
    }
  }
}
