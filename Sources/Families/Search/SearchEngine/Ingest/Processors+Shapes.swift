import EngineAPI

extension Processor {
  static let shapeFactories: [String: Factory] = [
    "circle": circle
  ]

  /// The `circle` processor: approximates a circle with a polygon, within `error_distance`.
  private static func circle(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let target = try options.text("target_field") ?? field
    let type = try options.requiredText("shape_type")
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    guard type == "geo_shape" || type == "shape" else {
      throw options.invalidValue("shape_type", "illegal [shape_type] value [\(type)]")
    }
    guard let distance = try options.required("error_distance").double, distance > 0 else {
      throw options.invalidValue("error_distance", "error_distance must be above 0")
    }
    return { (document, _) throws(SearchError) in
      if ignoresMissing, !document.has(field) { return }
      let json = try document.value(at: field)
      guard json["type"]?.text?.lowercased() == "circle", let center = json["coordinates"]?.list,
        center.count >= 2, let x = center[0].double, let y = center[1].double,
        let radius = json["radius"]?.text.flatMap(Distance.meters), radius > 0
      else { throw .illegalArgument("invalid circle definition in [\(field)]") }
      // Half the angle that an edge spans, from the small-angle approximation of the cosine.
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
