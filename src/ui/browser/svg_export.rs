//! Serializes SVG elements of the DOM with their computed styles, for image export.
//!
//! The output has only plain shapes and attributes, because slide software supports no style sheets, CSS variables or
//! HTML inside an SVG.

use super::{document, window};
use quorum_base::{SharedSort, escape_markup};
use quorum_sharing::image_export::{BoundingBox, SvgFragment};
use quorum_view::stage::geometry::format_coord;
use wasm_bindgen::JsCast;
use web_sys::js_sys::parse_float;
use web_sys::{CssStyleDeclaration, Element, Node};

/// The style properties to export for shapes, as `(name, default)`. A property is omitted if it equals its default.
const PAINT_DEFAULTS: [(&str, &str); 6] = [
    ("fill-opacity", "1"),
    ("stroke-width", "1"),
    ("stroke-opacity", "1"),
    ("stroke-dasharray", "none"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
];
/// The style properties to export for text, as `(name, default)`. A property is omitted if it equals its default.
const FONT_DEFAULTS: [(&str, &str); 4] = [
    ("font-family", ""),
    ("font-size", ""),
    ("font-weight", "400"),
    ("text-anchor", "start"),
];
/// The space-separated names of the SVG attributes that are copied unchanged.
const GEOMETRY_ATTRIBUTES: &str =
    "d points x y x1 y1 x2 y2 cx cy r rx ry width height dx dy id patternUnits patternTransform";

const TRANSPARENT: &str = "rgba(0, 0, 0, 0)";

/// Serializes each element that matches `selector`, without the descendants that match the selector `exclude`.
pub(crate) fn capture_svgs(selector: &str, exclude: &str) -> Vec<SvgFragment> {
    let Ok(all) = document().query_selector_all(selector) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|index| all.get(index)?.dyn_into::<Element>().ok());
    all.filter_map(|root| capture_svg(&root, exclude)).collect()
}

fn capture_svg(root: &Element, exclude: &str) -> Option<SvgFragment> {
    let rect = root.get_bounding_client_rect();
    // The colours of the image are those of the nearest element with a background.
    let ancestors = std::iter::successors(Some(root.clone()), |it| it.parent_element());
    let page = ancestors
        .filter_map(|it| ComputedStyle::new(&it))
        .find(|it| it.get("background-color") != TRANSPARENT)?;
    let size: (f64, f64) = (root.client_width().into(), root.client_height().into());
    let mut serializer = SvgSerializer {
        exclude_selector: exclude,
        origin: (rect.left(), rect.top()),
        scale: rect.width() / size.0.max(1.0),
        bounds: None,
    };
    let content = serializer.serialize(root)?;
    let bounds = serializer.bounds?;
    Some(SvgFragment {
        content,
        size,
        content_bounds: BoundingBox {
            left: bounds.left.max(0.0),
            top: bounds.top.max(0.0),
            right: bounds.right.min(size.0),
            bottom: bounds.bottom.min(size.1),
        },
        background: page.get("background-color"),
        foreground: page.get("color"),
        font_family: page.get("font-family"),
    })
}

/// An element's computed style, including the effect of running animations.
struct ComputedStyle(CssStyleDeclaration);

impl ComputedStyle {
    fn new(element: &Element) -> Option<ComputedStyle> {
        let style = window().get_computed_style(element).ok()?;
        style.map(ComputedStyle)
    }

    fn get(&self, name: &str) -> String {
        self.0.get_property_value(name).unwrap_or_default()
    }

    /// Formats the given `(name, default)` properties as SVG attributes, omitting those that have their default value.
    fn to_attributes(&self, properties: &[(&str, &str)]) -> String {
        let attributes = properties.iter().filter_map(|(name, default)| {
            let value = self.get(name).replace("px", "");
            (value != *default && !value.is_empty()).then(|| format_attribute(name, &value))
        });
        attributes.collect()
    }

    /// Returns the colour or pattern of the `fill` or `stroke` property, or `None` if it paints nothing.
    fn visible_paint(&self, name: &str) -> Option<String> {
        let paint = self.get(name).replace('"', "");
        (paint != "none" && paint != TRANSPARENT).then_some(paint)
    }
}

fn format_attribute(name: &str, value: &str) -> String {
    format!(r#" {name}="{}""#, escape_markup(value))
}

/// Serializes the content of a `<text>`. A `<tspan>` keeps its font and colour; a `<title>` (tooltip) is omitted.
fn text_markup(text: &Node) -> String {
    let children = std::iter::successors(text.first_child(), Node::next_sibling);
    let parts = children.map(|child| match child.dyn_ref::<Element>() {
        None => Some(escape_markup(&child.text_content()?)),
        Some(span) if span.local_name() == "title" => None,
        Some(span) => {
            let style = ComputedStyle::new(span)?;
            let fill = format_attribute("fill", &style.visible_paint("fill")?);
            let font = style.to_attributes(&FONT_DEFAULTS[..3]);
            Some(format!("<tspan{font}{fill}>{}</tspan>", text_markup(span)))
        }
    });
    parts.flatten().collect()
}

struct SvgSerializer<'a> {
    exclude_selector: &'a str,
    /// The viewport position of the exported root element.
    origin: (f64, f64),
    /// The root element's size on screen divided by its layout size.
    scale: f64,
    bounds: Option<BoundingBox>,
}

impl SvgSerializer<'_> {
    /// Returns an element's bounding box in the coordinates of the exported image.
    fn bounding_box(&self, element: &Element) -> BoundingBox {
        let rect = element.get_bounding_client_rect();
        let x = |x: f64| (x - self.origin.0) / self.scale;
        let y = |y: f64| (y - self.origin.1) / self.scale;
        BoundingBox {
            left: x(rect.left()),
            top: y(rect.top()),
            right: x(rect.right()),
            bottom: y(rect.bottom()),
        }
    }

    /// Serializes an element and its descendants. Returns `None` if it is invisible or excluded.
    fn serialize(&mut self, element: &Element) -> Option<String> {
        let (style, tag) = (ComputedStyle::new(element)?, element.local_name());
        let is_hidden =
            style.get("opacity") == "0" || style.get("display") == "none" && tag != "defs";
        if is_hidden || tag == "title" || element.matches(self.exclude_selector).ok()? {
            return None;
        }
        let mut attrs = style.to_attributes(&[("opacity", "1")]);
        let svg = element.closest("svg").ok()?;
        let is_shape = svg.is_some_and(|svg| svg != *element);
        if !is_shape {
            if tag == "svg" {
                attrs += &format_attribute("transform", &self.view_box_transform(element, &style)?);
            }
            let inside = self.serialize_children(element);
            return (!inside.is_empty()).then(|| format!("<g{attrs}>{inside}</g>"));
        }
        let transform = Some(style.get("transform"))
            .filter(|transform| transform != "none" && tag != "pattern")
            .or_else(|| element.get_attribute("transform"));
        attrs.extend(transform.map(|value| format_attribute("transform", &value)));
        let copy = |name| Some(format_attribute(name, &element.get_attribute(name)?));
        attrs.extend(GEOMETRY_ATTRIBUTES.split(' ').filter_map(copy));
        if element.child_element_count() == 0 || tag == "text" {
            return self.serialize_shape(element, &style, &attrs);
        }
        let children = self.serialize_children(element);
        Some(format!("<{tag}{attrs}>{children}</{tag}>"))
    }

    fn serialize_children(&mut self, element: &Element) -> String {
        let children =
            std::iter::successors(element.first_element_child(), Element::next_element_sibling);
        let mut children: Vec<Element> = children.collect();
        // An SVG is painted in document order.
        children.shared_sort_by_key(|child| {
            ComputedStyle::new(child).and_then(|it| it.get("z-index").parse::<u32>().ok())
        });
        children
            .iter()
            .filter_map(|child| self.serialize(child))
            .collect()
    }

    /// Returns the `transform` that maps an `<svg>`'s view box to its position in the exported image. One image can
    /// combine many `<svg>`s, because the cluster diagram has one for each network message.
    fn view_box_transform(&self, svg: &Element, style: &ComputedStyle) -> Option<String> {
        let area = self.bounding_box(svg);
        let view_box = svg.get_attribute("viewBox");
        let view_box = view_box.unwrap_or_else(|| format!("0 0 {}", style.get("width")));
        // Use JavaScript's float parser: Rust's would add 10 kB to the Wasm module.
        let mut view_box = view_box.split(' ').map(parse_float);
        let (x, y, width) = (view_box.next()?, view_box.next()?, view_box.next()?);
        let scale = (area.right - area.left) / width;
        let left = format_coord(area.left - x * scale);
        let top = format_coord(area.top - y * scale);
        Some(format!("translate({left} {top}) scale({scale:.3})"))
    }

    fn serialize_shape(
        &mut self,
        element: &Element,
        style: &ComputedStyle,
        attrs: &str,
    ) -> Option<String> {
        let tag = element.local_name();
        let (fill, stroke) = (style.visible_paint("fill"), style.visible_paint("stroke"));
        if fill.is_none() && stroke.is_none() || style.get("visibility") != "visible" || tag == "g"
        {
            return None;
        }
        if element.closest("defs, pattern").ok()?.is_none() {
            self.extend_bounds(self.bounding_box(element));
        }
        let fill = format_attribute("fill", fill.as_deref().unwrap_or("none"));
        let stroke = stroke.map_or_else(String::new, |stroke| format_attribute("stroke", &stroke));
        let attrs = format!("{attrs}{}", style.to_attributes(&PAINT_DEFAULTS));
        if tag != "text" {
            return Some(format!("<{tag}{attrs}{fill}{stroke}/>"));
        }
        let mut attrs = attrs + &style.to_attributes(&FONT_DEFAULTS);
        // A discarded value and a crashed member's name are struck through.
        if style.get("text-decoration-line") == "line-through" {
            attrs += &format_attribute("text-decoration", "line-through");
        }
        let text = text_markup(element);
        // Draw the text's outline as a separate element below it, because few programs support `paint-order`.
        let outline = (!stroke.is_empty())
            .then(|| format!(r#"<text{attrs} fill="none"{stroke}>{text}</text>"#));
        let outline = outline.unwrap_or_default();
        Some(format!("{outline}<text{attrs}{fill}>{text}</text>"))
    }

    fn extend_bounds(&mut self, area: BoundingBox) {
        if area.right > area.left || area.bottom > area.top {
            let bounds = self.bounds.unwrap_or(area);
            self.bounds = Some(BoundingBox {
                left: bounds.left.min(area.left),
                top: bounds.top.min(area.top),
                right: bounds.right.max(area.right),
                bottom: bounds.bottom.max(area.bottom),
            });
        }
    }
}
