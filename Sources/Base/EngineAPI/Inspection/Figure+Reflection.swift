// A plan's figure is written as JSON by reflection, and programs read that format. These mirrors
// list its members, so that a property that only affects drawing does not change it.

extension Figure.Panel: CustomReflectable {
  public var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "title": title, "subject": subject, "facts": facts, "body": body, "consequence": consequence,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}

extension FigureTable.Heading: CustomReflectable {
  public var customMirror: Mirror {
    Mirror(self, children: ["title": title, "alignsRight": alignsRight], displayStyle: .struct)
  }
}

extension FigureTable.Row: CustomReflectable {
  public var customMirror: Mirror {
    Mirror(self, children: ["cells": cells, "role": role], displayStyle: .struct)
  }
}

extension Lane: CustomReflectable {
  public var customMirror: Mirror {
    Mirror(self, children: ["name": name, "marks": marks], displayStyle: .struct)
  }
}

extension Lane.Mark: CustomReflectable {
  public var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "start": start, "end": end, "label": label, "role": role,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}
