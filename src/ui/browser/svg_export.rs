//! Copies what the page has drawn in SVG, with the styles that it has now, and saves it.
//!
//! The copy has plain shapes and attributes: programs for slides know no style sheets, no variables and no HTML in a picture.

use super::files::download_blob;
use super::{document, download_text, window};
use crate::base::escape_markup;
use crate::view::image_export::{BoundingBox, SvgFragment};
use crate::view::stage::geometry::format_coord;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Promise, encode_uri_component};
use web_sys::{
    CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement, HtmlImageElement,
    Node,
};
use yew::platform::spawn_local;

/// The styles of a shape, each with the value that need not be written.
const PAINT_DEFAULTS: [(&str, &str); 6] = [
    ("fill-opacity", "1"),
    ("stroke-width", "1"),
    ("stroke-opacity", "1"),
    ("stroke-dasharray", "none"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
];
/// The same of a text.
const FONT_DEFAULTS: [(&str, &str); 4] = [
    ("font-family", ""),
    ("font-size", ""),
    ("font-weight", "400"),
    ("text-anchor", "start"),
];
/// The attributes that say what a shape is.
const GEOMETRY_ATTRIBUTES: &str =
    "d points x y x1 y1 x2 y2 cx cy r rx ry width height dx dy id patternUnits patternTransform";

/// The longer side of a PNG has at least this many pixels, so that it is sharp on a projector.
const MIN_PNG_SIDE_PX: f64 = 1_920.0;

/// Copies each element that a selector finds, without the parts that `exclude` finds.
pub fn capture_svgs(selector: &str, exclude: &str) -> Vec<SvgFragment> {
    let Ok(all) = document().query_selector_all(selector) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<Element>().ok());
    all.filter_map(|root| capture_svg(&root, exclude)).collect()
}

fn capture_svg(root: &Element, exclude: &str) -> Option<SvgFragment> {
    let (rect, page) = (
        root.get_bounding_client_rect(),
        ComputedStyle::new(&document().body()?.into())?,
    );
    let size = (
        f64::from(root.client_width()),
        f64::from(root.client_height()),
    );
    let mut serializer = SvgSerializer {
        exclude,
        origin: (rect.left(), rect.top()),
        scale: rect.width() / size.0.max(1.0),
        bounds: None,
    };
    let content = serializer.serialize(root)?;
    let bounds = serializer.bounds?;
    Some(SvgFragment {
        content,
        size,
        used: BoundingBox {
            left: bounds.left.max(0.0),
            top: bounds.top.max(0.0),
            right: bounds.right.min(size.0),
            bottom: bounds.bottom.min(size.1),
        },
        ground: page.get("background-color"),
        ink: page.get("color"),
        face: page.get("font-family"),
    })
}

/// The styles that an element has now, also in the middle of an animation.
struct ComputedStyle(CssStyleDeclaration);

impl ComputedStyle {
    fn new(element: &Element) -> Option<ComputedStyle> {
        window()
            .get_computed_style(element)
            .ok()?
            .map(ComputedStyle)
    }

    fn get(&self, name: &str) -> String {
        self.0.get_property_value(name).unwrap_or_default()
    }

    /// The attributes for these styles.
    fn to_attributes(&self, names: &[(&str, &str)]) -> String {
        let each = names
            .iter()
            .map(|(name, default)| match self.get(name).replace("px", "") {
                value if value == *default || value.is_empty() => String::new(),
                value => format_attribute(name, &value),
            });
        each.collect()
    }

    /// The colour or the pattern of `fill` or `stroke`; `None` if nothing is painted.
    fn visible_paint(&self, name: &str) -> Option<String> {
        let paint = self.get(name).replace('"', "");
        (paint != "none" && paint != "rgba(0, 0, 0, 0)").then_some(paint)
    }
}

fn format_attribute(name: &str, value: &str) -> String {
    format!(r#" {name}="{}""#, escape_markup(value))
}

/// Returns the markup of a text's content. A `<tspan>` keeps its font and colour, and a `<title>`, which is a tooltip, is left out.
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
    exclude: &'a str,
    /// Where the copied element begins in the window, and how much larger than its size it is shown.
    origin: (f64, f64),
    scale: f64,
    bounds: Option<BoundingBox>,
}

impl SvgSerializer<'_> {
    /// Where an element is in the copy.
    fn bounding_box(&self, element: &Element) -> BoundingBox {
        let rect = element.get_bounding_client_rect();
        let (x, y) = (
            |x: f64| (x - self.origin.0) / self.scale,
            |y: f64| (y - self.origin.1) / self.scale,
        );
        BoundingBox {
            left: x(rect.left()),
            top: y(rect.top()),
            right: x(rect.right()),
            bottom: y(rect.bottom()),
        }
    }

    /// An element with everything in it; `None` if nothing of it can be seen.
    fn serialize(&mut self, element: &Element) -> Option<String> {
        let (style, tag) = (ComputedStyle::new(element)?, element.local_name());
        let is_hidden =
            style.get("opacity") == "0" || style.get("display") == "none" && tag != "defs";
        if is_hidden || tag == "title" || element.matches(self.exclude).ok()? {
            return None;
        }
        let mut attrs = style.to_attributes(&[("opacity", "1")]);
        let is_shape = element
            .closest("svg")
            .ok()?
            .is_some_and(|svg| svg != *element);
        if !is_shape {
            if tag == "svg" {
                attrs += &format_attribute("transform", &self.view_box_transform(element, &style)?);
            }
            let inside = self.serialize_children(element);
            return (!inside.is_empty()).then(|| format!("<g{attrs}>{inside}</g>"));
        }
        let moved =
            Some(style.get("transform")).filter(|moved| moved != "none" && tag != "pattern");
        attrs.extend(
            moved
                .or_else(|| element.get_attribute("transform"))
                .map(|value| format_attribute("transform", &value)),
        );
        attrs.extend(
            GEOMETRY_ATTRIBUTES
                .split(' ')
                .filter_map(|name| Some(format_attribute(name, &element.get_attribute(name)?))),
        );
        if element.child_element_count() == 0 || tag == "text" {
            self.serialize_shape(element, &style, &attrs)
        } else {
            Some(format!(
                "<{tag}{attrs}>{}</{tag}>",
                self.serialize_children(element)
            ))
        }
    }

    fn serialize_children(&mut self, element: &Element) -> String {
        let children =
            std::iter::successors(element.first_element_child(), Element::next_element_sibling);
        children
            .filter_map(|child| self.serialize(&child))
            .collect()
    }

    /// The transformation that puts the content of an `<svg>` where it is seen. Each message has one of its own.
    fn view_box_transform(&self, svg: &Element, style: &ComputedStyle) -> Option<String> {
        let area = self.bounding_box(svg);
        // A parser for floating-point numbers would add 10 kB to the program.
        let number = |text: &str| web_sys::js_sys::parse_float(text);
        let view_box = svg
            .get_attribute("viewBox")
            .unwrap_or_else(|| format!("0 0 {}", style.get("width")));
        let mut view_box = view_box.split(' ').map(number);
        let (x, y, width) = (view_box.next()?, view_box.next()?, view_box.next()?);
        let scale = (area.right - area.left) / width;
        let (left, top) = (
            format_coord(area.left - x * scale),
            format_coord(area.top - y * scale),
        );
        Some(format!("translate({left} {top}) scale({scale:.3})"))
    }

    fn serialize_shape(
        &mut self,
        element: &Element,
        style: &ComputedStyle,
        attrs: &str,
    ) -> Option<String> {
        let (tag, fill, stroke) = (
            element.local_name(),
            style.visible_paint("fill"),
            style.visible_paint("stroke"),
        );
        if fill.is_none() && stroke.is_none() || style.get("visibility") != "visible" || tag == "g"
        {
            return None;
        }
        if element.closest("defs, pattern").ok()?.is_none() {
            self.extend_bounds(self.bounding_box(element));
        }
        let fill = format_attribute("fill", fill.as_deref().unwrap_or("none"));
        let stroke = stroke
            .map(|stroke| format_attribute("stroke", &stroke))
            .unwrap_or_default();
        let attrs = format!("{attrs}{}", style.to_attributes(&PAINT_DEFAULTS));
        if tag != "text" {
            return Some(format!("<{tag}{attrs}{fill}{stroke}/>"));
        }
        let (attrs, text) = (
            attrs + &style.to_attributes(&FONT_DEFAULTS),
            text_markup(element),
        );
        // The outline that keeps lines away from a text lies below it. Few programs know `paint-order`.
        let outline = (!stroke.is_empty())
            .then(|| format!(r#"<text{attrs} fill="none"{stroke}>{text}</text>"#));
        Some(format!(
            "{}<text{attrs}{fill}>{text}</text>",
            outline.unwrap_or_default()
        ))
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

/// An address that shows an SVG file in an `<img>`.
pub fn svg_data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", encode_uri_component(svg))
}

/// Downloads a picture. The end of its name says whether as PNG or as SVG.
pub fn download_image(name: String, svg: String) {
    if name.ends_with(".png") {
        spawn_local(async move {
            // A browser that makes no PNG, to protect its user from being recognised, still saves the picture.
            if download_png(&name, &svg).await.is_err() {
                download_text(&name.replace(".png", ".svg"), &svg);
            }
        })
    } else {
        download_text(&name, &svg)
    }
}

async fn download_png(name: &str, svg: &str) -> Result<(), JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&svg_data_url(svg));
    JsFuture::from(image.decode()).await?;
    let size = (
        f64::from(image.natural_width()),
        f64::from(image.natural_height()),
    );
    let scale = (MIN_PNG_SIDE_PX / size.0.max(size.1)).max(2.0);
    let (width, height) = ((size.0 * scale).round(), (size.1 * scale).round());
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d = canvas
        .get_context("2d")?
        .ok_or(JsValue::NULL)?
        .unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let blob = Promise::new(&mut |done, failed| {
        if canvas.to_blob(&done).is_err() {
            let _ = failed.call0(&JsValue::NULL);
        }
    });
    download_blob(name, &JsFuture::from(blob).await?.dyn_into()?)
}
