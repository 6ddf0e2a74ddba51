import EngineAPI

/// The encoding of a projection in a restore statement.
extension GraphProjection {
  func append(to bytes: inout [UInt8]) {
    bytes.append(list: nodes) { $0.append(number: $1.number) }
    bytes.append(list: labels) { bytes, label in
      bytes.append(text: label.name)
      for isMember in label.members { bytes.append(flag: isMember) }
    }
    bytes.append(list: properties) { bytes, property in
      bytes.append(text: property.name)
      for value in property.values { value.appendStored(to: &bytes) }
    }
    bytes.append(list: relationships) { bytes, set in
      bytes.append(text: set.type)
      bytes.append(flag: set.isUndirected)
      bytes.append(list: set.links) { bytes, link in
        bytes.append(number: link.start)
        bytes.append(number: link.end)
      }
      bytes.append(list: set.properties) { bytes, property in
        bytes.append(text: property.name)
        for value in property.values { bytes.append(littleEndian: value.bitPattern) }
      }
    }
  }

  init(reading reader: inout RecordReader) throws(RecordError) {
    self.init()
    for _ in 0..<(try reader.count()) { nodes.append(NodeID(number: try reader.number())) }
    for _ in 0..<(try reader.count()) {
      var label = Label(name: try reader.text(), members: [])
      for _ in nodes { label.members.append(try reader.flag()) }
      labels.append(label)
    }
    for _ in 0..<(try reader.count()) {
      var property = (name: try reader.text(), values: [GraphValue]())
      for _ in nodes { property.values.append(try GraphValue(readingStored: &reader)) }
      properties.append(property)
    }
    for _ in 0..<(try reader.count()) { relationships.append(try relationshipSet(&reader)) }
  }

  private func relationshipSet(_ reader: inout RecordReader) throws(RecordError) -> RelationshipSet
  {
    var set = RelationshipSet(type: try reader.text(), isUndirected: try reader.flag())
    for _ in 0..<(try reader.count()) {
      let (start, end) = (try reader.number(Int32.self), try reader.number(Int32.self))
      guard min(start, end) >= 0, max(start, end) < nodes.count else {
        throw reader.makeError("a relationship has no node")
      }
      set.links.append((start, end))
    }
    for _ in 0..<(try reader.count()) {
      var property = (name: try reader.text(), values: [Double]())
      for _ in set.links { property.values.append(Double(bitPattern: try reader.fixed64())) }
      set.properties.append(property)
    }
    return set
  }
}
